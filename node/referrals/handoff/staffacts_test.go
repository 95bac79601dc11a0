package handoff_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
)

// open opens a case with a note, a document and the consent to share it.
func (b *balai) open(to ...domain.BalaiCode) domain.CaseID {
	b.t.Helper()
	c, _, _, err := b.cases.Open(b.t.Context(), head, domain.Intake{
		Claims: []domain.IdentityDetail{{Kind: domain.DetailName, Value: canary}}, Urgency: domain.NotUrgent, Basis: domain.ByConsent,
		Lead: worker.User,
	})
	if err != nil {
		b.t.Fatal(err)
	}
	b.note(c.ID, "first "+canary)
	for _, code := range to {
		consent := domain.Consent{Scope: domain.ForSharing, Recipient: code, Purpose: "rehabilitation", How: "written", GivenBy: "person", At: b.now()}
		if _, err := b.cases.AddConsent(b.t.Context(), head, c.ID, consent); err != nil {
			b.t.Fatal(err)
		}
	}
	pdf := append([]byte("%PDF-1.4\n"), bytes.Repeat([]byte(canary+" "), 5_000)...)
	doc := domain.Document{Kind: "medical", Title: "x-ray", Media: "application/pdf"}
	if _, err := b.cases.AddDocument(b.t.Context(), head, c.ID, doc, bytes.NewReader(pdf)); err != nil {
		b.t.Fatal(err)
	}
	return c.ID
}

func (b *balai) note(id domain.CaseID, text string) {
	b.t.Helper()
	if _, err := b.cases.AddNote(b.t.Context(), head, id, domain.Note{Kind: "progress", Text: text, At: b.now()}); err != nil {
		b.t.Fatal(err)
	}
}

func (b *balai) addendum(id domain.CaseID, text string) {
	b.t.Helper()
	n := domain.Note{Kind: "progress", Text: text, At: b.now(), Addendum: true}
	if _, err := b.cases.AddNote(b.t.Context(), head, id, n); err != nil {
		b.t.Fatal(err)
	}
}

func letter(to domain.BalaiCode, cases ...domain.CaseID) referral.NewOffer {
	return referral.NewOffer{Kind: referral.Transfer, Cases: cases, To: to, Reason: "wheelchair workshop, " + canary, Wanted: "three months"}
}

// offer puts one case on offer.
func (b *balai) offer(o referral.NewOffer) domain.HandoffID {
	b.t.Helper()
	hs, err := b.service.Offer(b.t.Context(), head, o)
	if err != nil {
		b.t.Fatal(err)
	}
	return hs[0].ID
}

func (b *balai) act(id domain.HandoffID, act string, in referral.StepInput) {
	b.t.Helper()
	if _, err := b.service.Act(b.t.Context(), head, id, act, in); err != nil {
		b.t.Fatalf("%s at %s: %v", act, b.code, err)
	}
}

func (b *balai) get(id domain.HandoffID) referral.Handoff {
	h, err := b.service.Get(context.Background(), head, id)
	if err != nil && !errors.Is(err, domain.NotFound) && !errors.Is(err, errDead) {
		b.t.Errorf("get at %s: %v", b.code, err)
	}
	return h
}

// takes accepts a transfer and waits until its file is here.
func (b *balai) takes(id domain.HandoffID) {
	b.t.Helper()
	b.act(id, "accept", referral.StepInput{})
	b.until("the packet", func() bool { return b.get(id).Packet == "here" })
}

// sees waits until the handoff is at a stage here and nothing waits.
func (b *balai) sees(id domain.HandoffID, stage string) referral.Handoff {
	b.t.Helper()
	var h referral.Handoff
	b.until(fmt.Sprintf("%s to see %s", b.code, stage), func() bool {
		h = b.get(id)
		return h.Stage == stage && h.Pending == ""
	})
	return h
}

// theCase returns the case here, wherever it stands.
func (b *balai) theCase(id domain.CaseID) domain.Case {
	b.t.Helper()
	o, err := b.cases.Get(b.t.Context(), head, id)
	if err != nil {
		b.t.Fatal(err)
	}
	return o.Case
}

// own returns the cases here by handle and state.
func (b *balai) own() map[string]domain.Case {
	all := map[string]domain.Case{}
	err := store{b.disk, &life{}}.View(func(tx domain.Tx) error {
		return tx.All(table.Cases, func(_, _ string, decode func(any) error) (bool, error) {
			var c domain.Case
			err := decode(&c)
			all[c.Handle] = c
			return true, err
		})
	})
	if err != nil {
		b.t.Error(err)
	}
	return all
}

// outbox returns the rows about handoffs.
func (b *balai) outbox(state string) []referral.Queued {
	b.t.Helper()
	p, err := b.service.Outbox(context.Background(), head, state, "", 100)
	if err != nil && !errors.Is(err, errDead) {
		b.t.Errorf("outbox of %s: %v", b.code, err)
	}
	return slices.DeleteFunc(p.Items, func(q referral.Queued) bool { return q.Handoff == "" })
}
