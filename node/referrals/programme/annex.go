package programme

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// A ProposalAnnex is the list of names that goes with the letter.
type ProposalAnnex struct {
	Letter    string        `json:"letter" doc:"Its number"`
	Programme string        `json:"programme"`
	Secret    bool          `json:"secret,omitempty"`
	People    []AnnexPerson `json:"people"`
	Omitted   int           `json:"omitted,omitempty" doc:"How many people of the signed list may no longer be named"`
}

// An AnnexPerson is all that the office learns of a person: no category, need or diagnosis.
type AnnexPerson struct {
	Number     string `json:"number" doc:"Of the case"`
	Name       string `json:"name"`
	NIK        string `json:"nik,omitempty"`
	KK         string `json:"kk,omitempty"`
	Sex        string `json:"sex,omitempty"`
	Birthplace string `json:"birthplace,omitempty"`
	Born       string `json:"born,omitempty"`
	Address    string `json:"address,omitempty"`
	Mother     string `json:"mother,omitempty" doc:"For identity papers only"`
	Decile     string `json:"decile,omitempty" doc:"Of DTSEN; not for identity papers"`

	Place   int                  `json:"place,omitempty" doc:"In the signed list, from 1"`
	Changes []letter.LaterChange `json:"changes,omitempty" doc:"What the case now says otherwise"`
}

// printable reports whether the reader may print the list of names.
func (s *Service) printable(r *domain.GuardedTx, b Batch, filed *letter.Card) (_ bool, err error) {
	if filed == nil || !isValid(filed.Filing) {
		return false, nil
	}
	if b.Cases, _, err = s.nameable(r, b, Sent); err != nil {
		return false, err
	}
	allowed, err := b.members(r, domain.PrepareOffer)
	return len(allowed) > 0 && len(allowed) == len(b.Cases), err
}

func isValid(card letter.Filing) bool { return card.State.Final() && !card.Revoked }

// Annex returns the list of names as it was signed, without those who may no longer be named. Each case
// gets a line in the audit trail.
func (s *Service) Annex(ctx context.Context, by domain.Actor, id string) (ProposalAnnex, error) {
	return s.annex(ctx, by, domain.PrepareOffer, id)
}

// annex refuses whoever may not do act to all who are named, because a part of the list would pass for the whole.
func (s *Service) annex(ctx context.Context, by domain.Actor, act domain.Action, id string) (a ProposalAnnex, err error) {
	err = s.cfg.ReadVia(ctx, by, act, ofAnnex, func(r *domain.GuardedTx) error {
		b, _, err := load(r, id)
		if err := cmp.Or(r.May(domain.Find, nil), err); err != nil {
			return err
		}
		var card letter.Filing
		_, cardErr := filingsTable.Get(r, domain.NodeOwner, b.ID, &card)
		named, _, err := s.nameable(r, b, Sent)
		if err := cmp.Or(cardErr, err); err != nil {
			return err
		}
		a = ProposalAnnex{Letter: card.Number, Programme: Title(b.Programme), Secret: b.Secret}
		listed := map[domain.CaseID]bool{} // with all other cases of these people
		for _, id := range named {
			c, refused := openCase(r, act, id)
			n, readErr := b.nomination(r, id)
			permit, _, err := s.release(r, b, n)
			if err := cmp.Or(refused, readErr, err); err != nil {
				return err
			}
			person, err := s.annexPerson(r, by, n, permit.Case())
			same, also := c.OwnCases(r)
			if err := cmp.Or(err, also); err != nil {
				return err
			}
			if !listed[id] && !slices.ContainsFunc(a.People, person.isDoubleOf) {
				a.People = append(a.People, person)
			}
			if n.Signed != nil {
				a.Omitted = n.Signed.Of - len(a.People)
			}
			for _, one := range same {
				listed[one.ID] = true
			}
		}
		if !isValid(card) || len(named) == 0 {
			return domain.Conflict.Because("this proposal has no valid letter, or nobody who may be named")
		}
		return nil
	})
	return stored.ZeroOnError(a, err)
}

var filingsTable = stored.ReadOnly[letter.Filing]{Name: table.LetterCards}

// AnnexTable is the list of names as a file, for whoever may export. The office fills in its last
// column, and the file can then be imported as it is.
func (s *Service) AnnexTable(ctx context.Context, by domain.Actor, id string) (paging.Table, error) {
	a, err := s.annex(ctx, by, domain.Export, id)
	t := paging.Table{Name: "lampiran-usulan", Columns: []string{
		"Nomor kasus", "Nama", "NIK", "No. KK", "L/P", "Tempat lahir", "Lahir", "Alamat", "Nama ibu", "Desil", "Program", "Hasil",
	}}
	for _, p := range a.People {
		t.Rows = append(t.Rows, []string{
			p.Number, p.Name, p.NIK, p.KK, p.Sex, p.Birthplace, p.Born, p.Address, p.Mother, p.Decile, a.Programme, "",
		})
	}
	return t, err
}

// Parts returns a as the annex of its letter.
func (a ProposalAnnex) Parts() []letter.Part {
	parts := []letter.Part{{Annex: true, Rows: []letter.Row{
		{Name: "Diusulkan untuk", Value: a.Programme},
		{Name: "Jumlah", Value: strconv.Itoa(len(a.People)+a.Omitted) + " orang"},
	}}}
	if a.Omitted > 0 {
		parts[0].Rows = append(parts[0].Rows, letter.Row{Name: "Tidak lagi dicantumkan", Value: strconv.Itoa(a.Omitted) + " orang"})
	}
	for i, p := range a.People {
		rows := []letter.Row{
			{Name: "NIK", Value: cmp.Or(p.NIK, "Belum ada")},
			{Name: "No. KK", Value: p.KK},
			{Name: "Jenis kelamin", Value: p.Sex},
			{Name: "Lahir", Value: strings.Trim(p.Birthplace+", "+letter.SpellBirth(p.Born), ", ")},
			{Name: "Alamat", Value: p.Address},
			{Name: "Nama ibu", Value: p.Mother},
			{Name: decileLabel, Value: p.Decile},
		}
		parts = append(parts, letter.Part{
			Title: fmt.Sprintf("%d. %s (%s)", cmp.Or(p.Place, i+1), p.Name, p.Number),
			Annex: true,
			Rows:  slices.DeleteFunc(rows, func(r letter.Row) bool { return r.Value == "" }),
		})
	}
	return parts
}
