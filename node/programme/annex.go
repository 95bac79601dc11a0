package programme

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/listing"
	"serasi/node/casework/table"
	"serasi/node/letter"
)

// A ProposalAnnex is the list of names that goes with the letter.
type ProposalAnnex struct {
	Letter    string        `json:"letter" doc:"Its number"`
	Programme string        `json:"programme"`
	Secret    bool          `json:"secret,omitempty"`
	People    []AnnexPerson `json:"people"`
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
}

// named returns the letter and the people that may be named now. It refuses whoever may not do act to
// all of them, because a part of the list would pass for the whole.
func (s *Service) named(
	tx casework.Tx, by casework.Actor, act casework.Action, b Batch, members []member,
) (card letter.Filing, named []member, err error) {
	if _, err := tx.Get(table.LetterCards, casework.NodeOwner, b.ID, &card); err != nil {
		return card, nil, err
	}
	for _, m := range members {
		release, obstacle, err := s.release(tx, b, m)
		if m.release = release; err == nil && obstacle == "" && m.State == Sent {
			named, err = append(named, m), s.cfg.Gate.Check(tx, by, act, &m.c)
		}
		if err != nil {
			return card, nil, err
		}
	}
	if !card.State.Final() || card.Revoked || len(named) == 0 {
		return card, nil, casework.Conflict.Because("this proposal has no valid letter, or nobody who may be named")
	}
	return card, named, nil
}

// Annex returns the list of names to print. It is made from the cases as they are now, and each case
// gets a line in the audit trail.
func (s *Service) Annex(ctx context.Context, by casework.Actor, id string) (ProposalAnnex, error) {
	return s.annex(ctx, by, casework.PrepareOffer, id)
}

func (s *Service) annex(ctx context.Context, by casework.Actor, act casework.Action, id string) (a ProposalAnnex, err error) {
	line := by.Did(act, ofAnnex)
	err = s.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		b, members, err := s.load(tx, by, id)
		if err := cmp.Or(s.cfg.Gate.Check(tx, by, casework.Find, nil), err); err != nil {
			return err
		}
		card, named, err := s.named(tx, by, act, b, members)
		a = ProposalAnnex{Letter: card.Number, Programme: Title(b.Programme), Secret: b.Secret}
		for _, m := range named {
			person, readErr := s.annexPerson(tx, by, m)
			double := func(p AnnexPerson) bool { return p.NIK != "" && p.NIK == person.NIK && p.Name == person.Name }
			if !slices.ContainsFunc(a.People, double) {
				a.People = append(a.People, person)
			}
			err = errors.Join(err, readErr, s.recordFor(tx, line, m.c))
		}
		return err
	})
	if err != nil {
		return ProposalAnnex{}, s.cfg.Deny(ctx, line, err)
	}
	return a, nil
}

func (s *Service) annexPerson(tx casework.Tx, by casework.Actor, m member) (AnnexPerson, error) {
	p, err := casework.PersonFor(tx, s.cfg.Gate, by, m.release.Case())
	out := AnnexPerson{
		Number:     m.c.Number,
		Name:       p.Name(),
		NIK:        p.Value(casework.ClaimNIK),
		KK:         p.Value(casework.ClaimKK),
		Sex:        p.Value(casework.ClaimSex),
		Birthplace: p.Value(casework.ClaimBirthplace),
		Born:       p.Value(casework.ClaimBorn),
		Address:    cmp.Or(p.Value(casework.ClaimAddress), casework.Place(p.Value(casework.ClaimRegion))),
	}
	if err != nil || slices.Contains(care.CivilKinds, m.Programme) {
		out.Mother = p.Value(casework.ClaimMother)
		return out, err
	}
	known, err := caseload.OutcomesOf(tx, m.Case, "DTSEN")
	var newest casework.Day
	for _, o := range known {
		if o.Decile > 0 && o.Day >= newest {
			out.Decile, newest = strconv.Itoa(o.Decile), o.Day
		}
	}
	return out, err
}

// AnnexTable is the list of names as a file, for whoever may export. The office fills in its last
// column, and the file can then be imported as it is.
func (s *Service) AnnexTable(ctx context.Context, by casework.Actor, id string) (listing.Table, error) {
	a, err := s.annex(ctx, by, casework.Export, id)
	t := listing.Table{Name: "lampiran-usulan", Columns: []string{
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
		{Name: "Jumlah", Value: strconv.Itoa(len(a.People)) + " orang"},
	}}}
	for i, p := range a.People {
		rows := []letter.Row{
			{Name: "NIK", Value: cmp.Or(p.NIK, "Belum ada")},
			{Name: "No. KK", Value: p.KK},
			{Name: "Jenis kelamin", Value: p.Sex},
			{Name: "Lahir", Value: strings.Trim(p.Birthplace+", "+letter.SpellBirth(p.Born), ", ")},
			{Name: "Alamat", Value: p.Address},
			{Name: "Nama ibu", Value: p.Mother},
			{Name: "Desil DTSEN", Value: p.Decile},
		}
		parts = append(parts, letter.Part{
			Title: fmt.Sprintf("%d. %s (%s)", i+1, p.Name, p.Number),
			Annex: true,
			Rows:  slices.DeleteFunc(rows, func(r letter.Row) bool { return r.Value == "" }),
		})
	}
	return parts
}
