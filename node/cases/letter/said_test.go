package letter_test

import (
	"strings"
	"testing"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
)

func TestALetterBegunAfterItsAnswerPrintsOnlyThatAnswer(t *testing.T) {
	earlier := []referral.Remark{{Act: "ask", By: "MGL", Text: "Qxquestion"}, {Act: "wait", By: "MGL", Text: "Qxwait"}}
	advice := []referral.Remark{{Act: "accept", By: "MGL", Text: "Qxadvice"}}
	for name, tt := range map[string]struct {
		stage, pending string
		last           []referral.Remark
		want           string
	}{
		"accepted without a word": {stage: "accepted"},
		"accepted with advice":    {stage: "departed", last: advice, want: "Qxadvice"},
		"on its way":              {stage: "waitlisted", pending: "accept"},
	} {
		w := newWorld(t)
		h := w.offered(w.newCase("Sari Contoh"), referral.In, tt.stage)
		h.Talk, h.Pending = append(earlier[:2:2], tt.last...), tt.pending
		h.Expected, h.Reason = w.now.AddDate(0, 2, 0), "rencana berubah"
		w.handoffs[h.ID] = h
		text := w.begin(letter.NewLetter{Kind: letter.AnswerLetter, Handoff: h.ID}).Letter.Plain(200)
		for _, other := range []string{"Qxquestion", "Qxwait", "Januari 2027", "rencana berubah"} {
			if strings.Contains(text, other) {
				t.Errorf("%s: the letter prints %q:\n%s", name, other, text)
			}
		}
		if !strings.Contains(text, tt.want) || !strings.Contains(text, "Keputusan: Diterima") {
			t.Errorf("%s: the letter lacks its own answer:\n%s", name, text)
		}
	}
}

func TestTheConsentOfADraftFollowsItsAddressee(t *testing.T) {
	w := newWorld(t)
	c := w.newCase("Sari Contoh")
	consent := domain.Consent{
		ID: domain.ConsentID(w.newID()), Case: c.ID, Scope: domain.ForSharing, Recipient: "SRK",
		GivenBy: "guardian", How: "video", At: w.now,
	}
	w.ok(w.store.Update(t.Context(), func(tx domain.Tx) error {
		return tx.Put(table.Consents, string(c.ID), string(consent.ID), consent)
	}))
	v := w.begin(letter.NewLetter{Kind: letter.ReferralLetter, Case: c.ID})
	for _, to := range []domain.BalaiCode{"", "SRK", "GWA"} {
		_, err := w.Edit(t.Context(), worker, v.Letter.ID, v.Letter.Version, letter.Patch{To: &letter.Addressee{Name: "Kepala", Balai: to}})
		w.ok(err)
		v, err = w.Get(t.Context(), worker, v.Letter.ID)
		w.ok(err)
		if prints := strings.Contains(v.Letter.Plain(200), "Wali, video"); prints != (to == "SRK") {
			t.Errorf("the consent for SRK stands in a letter to %q: %v", to, prints)
		}
	}
}
