package letter_test

import (
	"testing"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/domaintest"
	"serasi/node/domain/referral"
)

func TestAnErasureShowsALetterToNobodyNew(t *testing.T) {
	w := newWorld(t)
	c := w.newCase("Sari Contoh")
	w.signed(w.begin(letter.NewLetter{Kind: letter.ReportLetter, Case: c.ID}))
	w.begin(letter.NewLetter{Kind: letter.ReportLetter, Case: c.ID})
	w.along(head, w.offered(c, referral.Out, "queued"), "offer", referral.StepInput{})
	answer := w.along(head, w.offered(domain.Case{}, referral.In, "offered"), "decline", referral.StepInput{Reason: "penuh"}).Letter
	c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretHIV}
	w.putCase(c)

	w.erase(c)
	w.store.Drop(func(k domaintest.Key) bool { return k.Owner == string(answer.ID) })
	for _, by := range []domain.Actor{desk, coworker, head} {
		for _, q := range []letter.Query{{}, {Case: c.ID}, {Number: c.Number}} {
			page, unsigned, err := w.ListAndCount(t.Context(), by, q)
			if err != nil || len(page.Items)+len(unsigned) > 0 {
				t.Errorf("%s finds %+v, %v, %v", by.Name, page.Items, unsigned, err)
			}
		}
	}
	if numbers := w.register(desk); len(numbers) != 3 {
		t.Errorf("the register of numbers has a gap: %+v", numbers)
	}
}
