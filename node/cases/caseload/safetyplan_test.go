package caseload_test

import (
	"maps"
	"slices"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/domaintest"
	"serasi/node/domain/forms"
)

func (w *ward) makePlan(signed bool) {
	s := w.answer(forms.SafetyPlan, "rencana", "teman", "Joko", "aman", "kamar")
	if signed {
		surely(w.Forms().Sign(ctx, w.lead, w.c.ID, s.ID, forms.Signature{Profession: forms.SocialWorker}))
	}
}

// prefills checks which questions of the next safety plan are answered already.
func (w *ward) prefills(want ...string) {
	w.t.Helper()
	view := surely(w.Forms().Writable(ctx, w.lead, w.c.ID, forms.SafetyPlan))
	if got := slices.Sorted(maps.Keys(view.Sections[0].Answer.Values)); !slices.Equal(got, want) {
		w.t.Errorf("prefilled are %q, want %q", got, want)
	}
}

func TestASafetyPlanAsksForEachNightsCompanion(t *testing.T) {
	w := newWard(t, "SRK")
	w.makePlan(true)
	w.prefills("aman", "tanda", "teman", "tenang")
	w.at(w.now().Add(24 * time.Hour))
	w.prefills("aman", "tanda", "tenang")
}

func TestASafetyPlanLeavesItsArrangementsAtTheFormerBalai(t *testing.T) {
	for _, signed := range []bool{true, false} {
		from, to := newWard(t, "SRK"), newWard(t, "MGL")
		from.makePlan(signed)
		var b caseload.Bundle
		ok(t, from.store.View(func(tx domain.Tx) (err error) {
			b, err = from.Export(tx, domaintest.Release(tx, from.c.ID))
			return err
		}))
		arrival := caseload.Arrival{Case: id[domain.CaseID]("e"), Handoff: id[domain.HandoffID]("f"), From: "SRK", Epoch: 1}
		to.at(from.now().Add(time.Minute))
		ok(t, to.store.Update(ctx, func(tx domain.Tx) (err error) {
			to.c, err = to.Adopt(tx, b, arrival)
			return err
		}))
		to.edit(to.c.ID, func(c *domain.Case) { c.Lead, c.Unit, c.State = to.lead.User, "satu", domain.Open })
		to.prefills("tanda", "tenang")
		if s := surely(to.Forms().Begin(ctx, to.lead, to.c.ID, forms.SafetyPlan)); s.Balai != "MGL" {
			t.Errorf("signed: %t; the plan of %s is continued", signed, s.Balai)
		}
		to.prefills("tanda", "tenang")
	}
}
