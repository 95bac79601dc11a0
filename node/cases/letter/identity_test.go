package letter_test

import (
	"fmt"
	"testing"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
)

func TestEveryKindOfClaimHasALabel(t *testing.T) {
	for _, kind := range domain.DetailKinds() {
		if letter.ClaimRow(kind, "").Name == string(kind) {
			t.Errorf("a letter of correction cannot name %s", kind)
		}
	}
}

func TestLaterChangesStandBesideASignedLetter(t *testing.T) {
	w := newWorld(t)
	c := w.newCase("Rara")
	report := w.signed(w.begin(letter.NewLetter{Kind: letter.ReportLetter, Case: c.ID})).Letter
	offer := w.along(head, w.offered(c, referral.Out, "offered"), "offer", referral.StepInput{}).Letter
	w.now = w.now.AddDate(2, 0, 0)
	w.ok(w.store.Update(t.Context(), func(tx domain.Tx) error {
		p, err := domain.PersonOf(tx, c)
		w.ok(err)
		p.Claims = append(p.Claims,
			domain.IdentityDetail{Kind: domain.DetailSex, Value: "L", Standing: domain.Stated, At: w.now},
			domain.IdentityDetail{Kind: domain.DetailDomicile, Value: "Selo", Standing: domain.Stated, At: w.now})
		return tx.Put(table.Persons, string(c.ID), string(p.ID), p)
	}))
	for _, l := range []letter.Letter{report, offer} {
		v, err := w.Get(t.Context(), head, l.ID)
		w.ok(err)
		got := fmt.Sprint(v.Intact, v.Changes, l.Gave(domain.Person{}))
		if want := "true [{Jenis kelamin Perempuan Laki-laki}] [name born sex]"; got != want {
			t.Errorf("%s: got %s, want %s", l.Kind, got, want)
		}
	}
}

func TestANumberTypedIntoALetterCountsAsGiven(t *testing.T) {
	l := letter.Letter{Parts: []letter.Part{{Text: "Berobat di Selo dengan BPJS 0001 2345 67890."}}}
	p := domain.Person{Claims: []domain.IdentityDetail{
		{Kind: domain.DetailBPJS, Value: "0001234567890"}, {Kind: domain.DetailDomicile, Value: "Selo"},
	}}
	if got := fmt.Sprint(l.Gave(p)); got != "[bpjs]" {
		t.Errorf("it gave %s", got)
	}
}
