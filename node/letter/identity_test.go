package letter_test

import (
	"fmt"
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/table"
	"serasi/node/letter"
)

func TestEveryKindOfClaimHasALabel(t *testing.T) {
	for _, kind := range casework.ClaimKinds() {
		if letter.ClaimRow(kind, "").Name == string(kind) {
			t.Errorf("a letter of correction cannot name %s", kind)
		}
	}
}

func TestLaterChangesStandBesideASignedLetter(t *testing.T) {
	w := newWorld(t)
	c := w.newCase("Rara")
	report := w.signed(w.begin(letter.NewLetter{Kind: letter.ReportLetter, Case: c.ID})).Letter
	offer := w.along(head, w.offered(c, referral.Out, "offered"), "offer", referral.Said{}).Letter
	w.now = w.now.AddDate(2, 0, 0)
	w.ok(w.store.Update(t.Context(), func(tx casework.Tx) error {
		p, err := casework.PersonOf(tx, c)
		w.ok(err)
		p.Claims = append(p.Claims,
			casework.Claim{Kind: casework.ClaimSex, Value: "L", Standing: casework.Stated, At: w.now},
			casework.Claim{Kind: casework.ClaimDomicile, Value: "Selo", Standing: casework.Stated, At: w.now})
		return tx.Put(table.Persons, string(c.ID), string(p.ID), p)
	}))
	for _, l := range []letter.Letter{report, offer} {
		v, err := w.Get(t.Context(), head, l.ID)
		w.ok(err)
		got := fmt.Sprint(v.Intact, v.Changes, l.Gave(casework.Person{}))
		if want := "true [{Jenis kelamin Perempuan Laki-laki}] [name born sex]"; got != want {
			t.Errorf("%s: got %s, want %s", l.Kind, got, want)
		}
	}
}

func TestANumberTypedIntoALetterCountsAsGiven(t *testing.T) {
	l := letter.Letter{Parts: []letter.Part{{Text: "Berobat di Selo dengan BPJS 0001 2345 67890."}}}
	p := casework.Person{Claims: []casework.Claim{
		{Kind: casework.ClaimBPJS, Value: "0001234567890"}, {Kind: casework.ClaimDomicile, Value: "Selo"},
	}}
	if got := fmt.Sprint(l.Gave(p)); got != "[bpjs]" {
		t.Errorf("it gave %s", got)
	}
}
