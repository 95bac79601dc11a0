package letter_test

import (
	"errors"
	"strings"
	"testing"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
)

// Whoever does an act on a handoff signs its letter with it, once, and the letter is
// void if the act does not count.
func TestOneSignatureForActAndLetter(t *testing.T) {
	w := newWorld(t)
	c := w.newCase("Rahmawati Contoh")
	h := w.offered(c, referral.Out, "queued")
	v := w.along(head, h, "offer", referral.StepInput{})
	if v.Letter.State != letter.Signed || v.Letter.Number != "1/4.13/RH.01/11/2026" || !v.Intact || v.Letter.Signer.Name != "Kepala Uji" {
		t.Fatalf("the letter of an offer: %+v", v.Letter)
	}
	if again := w.along(head, h, "offer", referral.StepInput{}); again.Letter.ID != v.Letter.ID || again.Letter.Version != v.Letter.Version {
		t.Error("the same act signed twice")
	}
	w.ok(w.store.Update(t.Context(), func(tx domain.Tx) error { return w.Void(tx, h.ID, "offer", "withdrawn before it was sent") }))
	v, err := w.Get(t.Context(), head, v.Letter.ID)
	w.ok(err)
	if v.Letter.Revoked.IsZero() || v.Letter.RevokedWhy == "" {
		t.Errorf("the offer never left, and its letter holds: %+v", v.Letter)
	}
	if again := w.along(head, h, "offer", referral.StepInput{}); again.Letter.ID == v.Letter.ID || !strings.HasPrefix(again.Letter.Number, "2/") {
		t.Errorf("the offer was made again, and its letter is %+v", again.Letter)
	}

	came := w.offered(w.newCase("Sari Contoh"), referral.In, "departed")
	record := referral.StepInput{
		Form: map[string]string{"time": "10.00", "place": "Magelang", "handedBy": "Budi", "receivedBy": "Pekerja Uji"},
	}
	if v := w.along(worker, came, "receive", record); v.Letter.State != letter.Signed || v.Letter.Signer.Name != "Pekerja Uji" {
		t.Errorf("who may record an arrival signs the record: %+v", v.Letter)
	}
	asked := w.offered(w.newCase("Tuti Contoh"), referral.In, "offered")
	w.ok(w.store.Update(t.Context(), func(tx domain.Tx) error { return w.Along(tx, head, asked, "ask", referral.StepInput{}) }))
	if page, err := w.List(t.Context(), head, letter.Query{Handoff: asked.ID}); err != nil || len(page.Items) != 0 {
		t.Errorf("a question has letters: %+v, %v", page, err)
	}
}

func TestARestrictionLetsOnlyTheRecordOfAnArrivalBeSigned(t *testing.T) {
	w := newWorld(t)
	c := w.newCase("Sari Contoh")
	w.ok(w.store.Update(t.Context(), func(tx domain.Tx) error { return tx.Put(table.Limits, string(c.ID), string(c.ID), struct{}{}) }))
	h := w.offered(c, referral.In, "offered")
	w.ok(w.store.Update(t.Context(), func(tx domain.Tx) error {
		w.kind(w.Along(tx, head, h, "accept", referral.StepInput{}), domain.Forbidden)
		return nil // as the act, which need not wait
	}))
	if page, err := w.List(t.Context(), head, letter.Query{Handoff: h.ID}); err != nil || len(page.Items) != 1 || page.Items[0].State != letter.Draft {
		t.Errorf("an answer about a restricted case: %+v, %v", page, err)
	}
	record := referral.StepInput{
		Form: map[string]string{"time": "10.00", "place": "Magelang", "handedBy": "Budi", "receivedBy": "Pekerja Uji"},
	}
	if v := w.along(worker, w.offered(c, referral.In, "departed"), "receive", record); v.Letter.State != letter.Signed {
		t.Errorf("the record of the arrival is %s", v.Letter.State)
	}
}

// What others check first, and what lacks something, waits as a draft; the act goes on.
func TestLettersThatOthersCheck(t *testing.T) {
	w := newWorld(t)
	s, err := w.Settings(t.Context(), head)
	w.ok(err)
	s.Checked = []letter.Kind{letter.ReferralLetter}
	_, err = w.SetUp(t.Context(), head, s.Version, s)
	w.ok(err)
	if v := w.along(head, w.offered(w.newCase("Rahmawati Contoh"), referral.Out, "queued"), "offer",
		referral.StepInput{}); v.Letter.State != letter.Draft || !v.Edit {
		t.Errorf("a letter that others check: %+v", v.Letter)
	}
	s, err = w.Settings(t.Context(), head)
	w.ok(err)
	s.Numberings[0].Kinds = []letter.Kind{letter.ReferralLetter}
	_, err = w.SetUp(t.Context(), head, s.Version, s)
	w.ok(err)
	h := w.offered(w.newCase("Sari Contoh"), referral.In, "offered")
	w.ok(w.store.Update(t.Context(), func(tx domain.Tx) error {
		w.kind(w.Along(tx, head, h, "accept", referral.StepInput{}), domain.Conflict)
		return nil // as the act, which need not wait
	}))
	if page, err := w.List(t.Context(), head, letter.Query{Handoff: h.ID}); err != nil || len(page.Items) != 1 || page.Items[0].State != letter.Draft {
		t.Errorf("an answer without a numbering: %+v, %v", page, err)
	}
}

func TestAnErasedAnswerIsLikeAnUnknownLetter(t *testing.T) {
	w := newWorld(t)
	h := w.offered(domain.Case{}, referral.In, "offered")
	id := w.along(head, h, "decline", referral.StepInput{Reason: "penuh"}).Letter.ID
	admin := domain.Actor{User: "a", Roles: []domain.Role{domain.AdminIT}}
	_, err := w.Get(t.Context(), admin, id)
	w.kind(err, domain.Forbidden)
	w.ok(w.store.Update(t.Context(), func(tx domain.Tx) error {
		card, err := letter.LetterCardsTable.Row(tx, domain.NodeOwner, id)
		return errors.Join(err, tx.Delete(table.Letters, card.Owner, string(id)))
	}))
	_, err = w.Get(t.Context(), admin, id)
	w.kind(err, domain.NotFound)
}
