package handoff_test

import (
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest/wait"
)

// familyOfFour returns a person whom the worker leads, and three siblings whom a colleague leads. The last is confidential.
func familyOfFour(b *balai) (cases []domain.CaseID) {
	for i := range 4 {
		id := b.open("SRK")
		cases = append(cases, id)
		if i > 0 {
			b.wantError(b.cases.Relate(b.t.Context(), head, cases[0], caseload.Relation{Other: id, Kind: "sibling"}), nil)
			b.editCase(id, func(c *domain.Case) { c.Lead = head.User })
		}
	}
	b.editCase(cases[3], func(c *domain.Case) { c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretHIV} })
	return cases
}

func (b *balai) wantGroup(by domain.Actor, id string, seen, others int) {
	b.t.Helper()
	g, err := b.service.Group(b.t.Context(), by, id)
	if err != nil {
		b.t.Fatal(err)
	}
	if len(g.Handoffs) != seen || g.Others != others {
		b.t.Errorf("%s sees %d people and hears of %d others, want %d and %d", by.Roles, len(g.Handoffs), g.Others, seen, others)
	}
}

func TestWhoeverSeesPartOfAGroupIsToldHowManyOthersThereAre(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 81, "MGL", "SRK", "GWA")
		mgl := w.balai["MGL"]
		first := mgl.offer(letter("SRK", familyOfFour(mgl)...))
		group := mgl.get(first).Group
		granted := worker
		granted.Grants = []domain.ConfidentialityGroup{domain.SecretHIV}
		for _, id := range []string{group, string(first)} { // as a collective referral, and as a family
			mgl.wantGroup(head, id, 4, 0)
			mgl.wantGroup(worker, id, 1, 2)
			mgl.wantGroup(granted, id, 1, 2)
		}

		srk := w.balai["SRK"]
		for _, h := range must(mgl.service.Group(t.Context(), head, group)).Handoffs {
			srk.sees(h.ID, "offered")
			srk.act(h.ID, "accept", referral.StepInput{})
			mgl.sees(h.ID, "accepted")
			w.settled()
			srk.editCase(srk.get(h.ID).Case, func(c *domain.Case) { c.Lead = head.User })
		}
		srk.editCase(srk.get(first).Case, func(c *domain.Case) { c.Lead = worker.User })
		for _, id := range []string{group, string(first)} {
			srk.wantGroup(head, id, 4, 0)
			srk.wantGroup(worker, id, 1, 2)
		}
	})
}
