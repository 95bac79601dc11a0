package access_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/platform/access"
)

func TestErasureTakesTwo(t *testing.T) {
	o := newOffice(t)
	ctx := t.Context()
	open, closed := o.c, o.c
	closed.ID, closed.Number, closed.State = "000000000000000000000000000000c2", "SRK-2025-00007", domain.Closed
	o.put(closed, closed.ID, open.ID)
	o.put(open, closed.ID, open.ID)
	_, err := o.AskErasure(ctx, o.head, closed.ID, erase)
	wants(t, "while another case is open", err, domain.Conflict)
	open.State = domain.HandedOver
	o.put(open, closed.ID, open.ID)
	for name, by := range map[string]domain.Actor{"admin it": o.admin, "worker": o.budi, "supervisor": o.supervisor} {
		_, err := o.AskErasure(ctx, by, closed.ID, erase)
		wants(t, "asked by "+name, err, domain.Forbidden)
	}
	e, err := o.AskErasure(ctx, o.head, closed.ID, erase)
	if err != nil || len(e.Cases) != 2 {
		t.Fatalf("%+v, %v", e, err)
	}
	_, err = o.AskErasure(ctx, o.dpo, open.ID, erase)
	wants(t, "asked twice", err, domain.Conflict)
	_, err = o.ConfirmErasure(ctx, o.head, e.ID)
	wants(t, "confirmed by who asked", err, domain.Forbidden)
	stale := o.dpo
	stale.StepUp = false
	if _, err = o.ConfirmErasure(ctx, stale, e.ID); !access.NeedsStepUp(err) {
		t.Errorf("without a fresh proof: %v", err)
	}
	if len(o.shredded) != 0 || o.told(o.dpo, access.NoticeErasure) != 1 {
		t.Fatal("something was erased, or the second person was not told")
	}
	o.broken = errors.New("the disk is full")
	if _, err := o.ConfirmErasure(ctx, o.dpo, e.ID); err == nil {
		t.Fatal("an erasure that failed was told as done")
	}
	wants(t, "reading a case whose erasure failed", o.check(o.head, domain.ReadCase, &closed), domain.Forbidden)
	if err := o.FinishErasures(ctx); err != nil { // as at the next start
		t.Fatal(err)
	}
	if len(o.shredded) != 2 || !slices.Contains(o.forgot, closed.ID) || !slices.Contains(o.forgot, open.ID) || o.store.holds("Sri Rahayu") {
		t.Errorf("erased %v, forgot %v", o.shredded, o.forgot)
	}
	list, err := o.Erasures(ctx, o.dpo)
	if err != nil || len(list) != 1 || list[0].Gone.Sub(list[0].Done) != 35*24*time.Hour {
		t.Errorf("the certificate: %+v, %v", list, err)
	}
	_, err = o.ConfirmErasure(ctx, o.dpo, e.ID)
	wants(t, "confirmed again", err, domain.Conflict)
	for k := range o.store.rows {
		if k.owner == string(closed.ID) || k.owner == string(open.ID) {
			t.Errorf("%v came back", k)
		}
	}
}

// A file that a court still needs stays, and whoever asks is told why.
func TestACourtKeepsACaseFromErasure(t *testing.T) {
	o := newOffice(t)
	ctx := t.Context()
	o.c.State = domain.Closed
	o.put(o.c, wardCase)
	e, err := o.AskErasure(ctx, o.dpo, wardCase, erase)
	if err != nil {
		t.Fatal(err)
	}
	court := privacy.NewHold{Needed: "PN Surakarta, perkara perwalian", Paper: "W12-U2/77"}
	_, err = o.Hold(ctx, o.budi, wardCase, court)
	wants(t, "held by a worker", err, domain.Forbidden)
	_, err = o.Hold(ctx, o.dpo, wardCase, privacy.NewHold{Needed: strings.Repeat(" ", 25), Paper: "1"})
	wants(t, "for no reason", err, domain.Invalid)
	if _, err := o.Hold(ctx, o.dpo, wardCase, court); err != nil {
		t.Fatal(err)
	}
	_, err = o.ConfirmErasure(ctx, o.head, e.ID)
	wants(t, "confirmed while a court needs it", err, domain.Conflict)
	if err == nil || !strings.Contains(err.Error(), court.Paper) || !strings.Contains(err.Error(), "perwalian") {
		t.Errorf("the refusal does not say why: %v", err)
	}
	if h, held, err := o.Held(ctx, o.head, wardCase); err != nil || !held || h.Needed != court.Needed {
		t.Errorf("%+v, %v, %v", h, held, err)
	}
	wants(t, "a copy for the court", o.may(o.head, domain.Export), "")
	for range 2 {
		wants(t, "let go", o.EndHold(ctx, o.head, wardCase), "")
	}
	if _, err := o.ConfirmErasure(ctx, o.head, e.ID); err != nil {
		t.Errorf("after it: %v", err)
	}
}

// A person is erased with the records that were joined to theirs, and with what lies
// under other keys.
func TestAPersonIsErasedWhole(t *testing.T) {
	o := newOffice(t)
	ctx := t.Context()
	o.c.State = domain.Closed
	o.put(o.c, wardCase)
	const other = domain.CaseID("000000000000000000000000000000c2")
	o.beside = map[domain.CaseID]string{other: "an offer of long ago"}
	d := domain.PairDecision{Cases: [2]domain.CaseID{wardCase, other}, Persons: [2]domain.PersonID{"p", "q"}, Verdict: domain.SameOne}
	err := o.store.Update(ctx, func(tx domain.Tx) error {
		c := domain.Case{ID: other, Number: "SRK-2026-00002", Person: "q", State: domain.HandedOver}
		return errors.Join(
			tx.Put(table.Cases, string(other), string(other), c),
			tx.Put(table.Persons, string(other), "q", domain.Person{ID: "q", Cases: []domain.CaseID{other}}),
			tx.Put(table.Decisions, string(wardCase), string(other), d), tx.Put(table.Decisions, string(other), string(wardCase), d),
		)
	})
	if err != nil {
		t.Fatal(err)
	}
	e, err := o.AskErasure(ctx, o.dpo, wardCase, erase)
	if err != nil || len(e.Cases) != 2 {
		t.Fatalf("%+v, %v", e, err)
	}
	if _, err := o.ConfirmErasure(ctx, o.head, e.ID); err != nil {
		t.Fatal(err)
	}
	for _, owner := range []string{string(wardCase), string(other), o.beside[other]} {
		if !slices.Contains(o.shredded, owner) {
			t.Errorf("the key of %s was not destroyed", owner)
		}
	}
}

func TestErasureIsTakenBack(t *testing.T) {
	o := newOffice(t)
	ctx := t.Context()
	o.c.State = domain.Closed
	o.put(o.c, wardCase)
	e, err := o.AskErasure(ctx, o.dpo, wardCase, erase)
	if err != nil {
		t.Fatal(err)
	}
	wants(t, "by a supervisor", o.DropErasure(ctx, o.supervisor, e.ID), domain.Forbidden)
	wants(t, "by the head", o.DropErasure(ctx, o.head, e.ID), "")
	_, err = o.ConfirmErasure(ctx, o.head, e.ID)
	wants(t, "confirmed after that", err, domain.Conflict)
	e, err = o.AskErasure(ctx, o.dpo, wardCase, erase)
	if err != nil {
		t.Fatal(err)
	}
	o.c.State = domain.Open
	o.put(o.c, wardCase)
	_, err = o.ConfirmErasure(ctx, o.head, e.ID)
	wants(t, "opened again meanwhile", err, domain.Conflict)
	if len(o.shredded) != 0 {
		t.Errorf("erased %v", o.shredded)
	}
}

// hider notes the cases that a revocation hides, and fails on anything else.
type hider struct {
	privacy.Cases
	hidden []domain.CaseID
}

func (h *hider) Hide(_ domain.Tx, id domain.CaseID) error {
	h.hidden = append(h.hidden, id)
	return nil
}

// Whoever has an old disk can write such a line at the backup peers.
func TestAnErasureThatAHealthyNodeHearsOfOnlyHides(t *testing.T) {
	o, cases := newOffice(t), new(hider)
	revoked := revocation.Effect{Table: table.Erasures, Owner: domain.NodeOwner, ID: "e1", Says: `{"cases":["` + string(o.c.ID) + `"]}`}
	if err := o.Repeat(t.Context(), revoked, cases); err != nil || len(o.shredded) > 0 ||
		!slices.Equal(cases.hidden, []domain.CaseID{o.c.ID}) {
		t.Errorf("shredded %v and hid %v: %v", o.shredded, cases.hidden, err)
	}
}
