package demo

import (
	"cmp"
	"io"
	"net/http"

	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
	"serasi/node/referrals/custody"
)

// askForBed has two balai say yes to a question without a name. The offer that follows frees the second.
func (s *stage) askForBed(balai, id, first, second string) {
	if s.quiet || s.program != nil {
		return
	}
	q, err := s.As(balai, Worker).AskAround(s.ctx, id, client.AskAroundInput{To: []string{first, second}})
	s.fail(err)
	for _, asked := range []string{first, second} {
		s.fail(s.until(s.ctx, asked+": "+s.T("pertanyaan", "the question"), func() (bool, error) {
			_, err := s.As(asked, Worker).AnswerInquiry(s.ctx, q.ID, client.AnswerInquiryInput{Answer: "place", From: format.DayOrToday("")})
			if client.IsStatus(err, http.StatusNotFound) {
				return false, nil // it has not come yet
			}
			return err == nil, err
		}))
	}
	s.say(balai, Worker, "bertanya tanpa nama: %s dan %s menahan tempat dua hari; yang tidak dipilih diberi tahu",
		"asks without a name: %s and %s hold a place for two days; the one not chosen will be told", first, second)
}

// proveCustody takes the file of a case, and checks it as a court would, with the fingerprint from another balai.
func (s *stage) proveCustody(balai, id, other string) {
	if s.quiet || s.program != nil {
		return
	}
	realm, err1 := s.As(other, Admin).LedgerHead(s.ctx)
	content, err2 := s.As(balai, Head).GetCustodyFile(s.ctx, id)
	if s.fail(cmp.Or(err1, err2)); err2 != nil {
		return
	}
	file, err1 := io.ReadAll(content)
	proven, err2 := custody.Verify(file, realm.Federation)
	s.fail(cmp.Or(err1, err2, content.Close()))
	s.say(balai, Head, "bukti untuk pengadilan, tanpa nama: %d masa tanggung jawab, %d balai menjadi saksi",
		"proof for a court, without a name: %d periods of responsibility, %d balai as witnesses", len(proven.Periods), len(proven.Witnesses))
}
