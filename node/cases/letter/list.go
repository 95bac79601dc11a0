package letter

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/stored"
)

// List returns a page of letters, newest change first. Whoever may look for cases may see them;
// the letters of a secret case are listed for those who may read it only.
func (svc *Service) List(ctx context.Context, by domain.Actor, q Query) (page domain.Page[Card], err error) {
	return svc.list(ctx, by, q, func(domain.Tx, Filing) error { return nil })
}

func (svc *Service) list(ctx context.Context, by domain.Actor, q Query, visit cardVisitor) (page domain.Page[Card], err error) {
	if err := domain.JoinFieldErrors(q.Check()...); err != nil {
		return page, err
	}
	q.Limit, _ = paging.Limit(q.Limit) // checked above
	err = svc.cfg.ReadVia(ctx, by, domain.Find, ofLetters, func(r *domain.GuardedTx) error {
		r.Line.Case, r.Line.Handoff = q.Case, q.Handoff
		if err := r.May(domain.Find, nil); err != nil {
			return err
		}
		page, err = svc.page(r, by, q, visit)
		return err
	})
	return stored.ZeroOnError(page, err)
}

func (svc *Service) page(tx domain.Tx, by domain.Actor, q Query, visit cardVisitor) (page domain.Page[Card], err error) {
	var list []Card
	err = LetterCardsTable.Each(tx, domain.NodeOwner, "", func(_ string, k CardRow) error {
		if svc.lists(q, k.Filing) && matchesQuery(q, k.Filing) {
			list = append(list, Card{Filing: k.Filing})
		}
		return visit(tx, k.Filing)
	})
	if err != nil {
		return page, fmt.Errorf("read the letters: %w", err)
	}
	key := func(k Card) paging.Key { return paging.By.Newest(k.Changed).TextDown(string(k.ID)) }
	page, err = paging.CutCounted(list, key, q.Cursor, q.Limit, func(k Card) (bool, error) { return svc.listed(tx, by, k.Filing) })
	for i := 0; err == nil && i < len(page.Items); i++ {
		page.Items[i], err = svc.CardFor(tx, by, page.Items[i].Filing)
	}
	return page, err
}

// lists shows letters of other balai only in the list of their case or handoff.
func (svc *Service) lists(q Query, k Filing) bool {
	return k.Balai == "" || k.Balai == svc.cfg.Balai || q.Case != "" || q.Handoff != ""
}

// listed hides the letters of a case that by may not even find, those about an offer whose secrecy
// groups are closed to them, and drafts that nobody can finish because the case was handed over.
// An erased letter is listed for nobody, because nothing says any more who was allowed to see it.
func (svc *Service) listed(tx domain.Tx, by domain.Actor, k Filing) (shown bool, err error) {
	of, c, err := about(tx, k.Case, k.Handoff)
	if errors.Is(err, domain.NotFound) { // erased
		return false, nil
	}
	if err == nil && of == "" && k.Handoff != "" {
		if f, err := kept(tx, k.ID); f == nil { // erased with its offer
			return false, err
		}
	}
	switch {
	case err != nil, of == "" && k.Handoff == "":
		return err == nil, err
	case k.Balai != "" && k.Balai != svc.cfg.Balai && of != "" && k.Handoff != "": // its number names that balai
		if _, err := c.Sees(tx, svc.cfg.Authorizer, by); err != nil {
			return false, nil
		}
	}
	return (k.State.Final() || !c.HandedOver()) && c.May(tx, svc.cfg.Authorizer, by, domain.Find) == nil, nil
}

func matchesQuery(q Query, k Filing) bool {
	switch {
	case q.Kind != "" && q.Kind != k.Kind, q.State != "" && q.State != k.State, q.Case != "" && q.Case != k.Case,
		q.Handoff != "" && q.Handoff != k.Handoff, q.Year != "" && !strings.HasPrefix(k.Date, q.Year):
		return false
	case q.State == "" && k.State == Dropped:
		return false
	}
	return q.Number == "" || strings.Contains(strings.ToLower(k.Number+" "+k.CaseNumber), strings.ToLower(strings.TrimSpace(q.Number)))
}

// Register returns the numbers of a year, in order of register and serial: each
// one that was given, with its letter, and each that is void, with the reason.
func (svc *Service) Register(ctx context.Context, by domain.Actor, year string) ([]RegisterEntry, error) {
	if err := domain.JoinFieldErrors(Query{Year: year}.Check()...); err != nil {
		return nil, err
	}
	var list []RegisterEntry
	err := svc.cfg.ReadVia(ctx, by, domain.Find, ofRegister, func(r *domain.GuardedTx) error {
		r.Line.Why = year
		if err := r.May(domain.Find, nil); err != nil {
			return err
		}
		return letterNumbersTable.Scan(r, domain.NodeOwner, "", func(_ string, decode func(*issueRow) error) (bool, error) {
			var row issueRow
			if err := decode(&row); err != nil || !strings.HasPrefix(row.Date, year) {
				return true, err
			}
			e, err := svc.entryFor(r, by, row)
			list = append(list, e)
			return true, err
		})
	})
	return stored.ZeroOnError(list, err)
}

// RegisterCSV writes the register of a year, or of all, for a spreadsheet.
func (svc *Service) RegisterCSV(ctx context.Context, by domain.Actor, year string, w io.Writer) error {
	list, err := svc.Register(ctx, by, year)
	if err != nil {
		return err
	}
	return WriteCSV(w, list)
}

// WriteCSV writes a register for a spreadsheet.
func WriteCSV(w io.Writer, list []RegisterEntry) error {
	rows := [][]paging.Cell{paging.Texts("Register", "Nomor", "Tanggal", "Jenis", "Kepada", "Penanda tangan", "Kode", "Dicabut atau dibatalkan", "Digantikan oleh")}
	for _, e := range list {
		rows = append(rows, paging.Texts(e.Row, e.Number, e.Date, kindWords[e.Kind], e.To, e.Signer, e.Code, e.Cancelled, e.Replaced))
	}
	return paging.WriteCSV(w, ';', rows)
}

var kindWords = map[Kind]string{
	ReferralLetter: "Surat rujukan", AnswerLetter: "Jawaban rujukan", HandoverLetter: "Berita acara serah terima",
	ReportLetter: "Laporan sosial", TerminationLetter: "Surat terminasi", PrivacyLetter: "Surat pelindungan data",
}
