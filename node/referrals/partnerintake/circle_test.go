package partnerintake_test

import (
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/office/tasklist"
	"serasi/node/referrals/partnerintake"
)

func (w *world) referrer(id domain.CaseID) caseload.RelatedPersonView {
	w.t.Helper()
	people := must(w.cases.Circle(ctx, worker, id, domain.Indonesian)).People
	if len(people) != 1 || people[0].Name != "Endah" || people[0].Office != "Puskesos Jebres" {
		w.t.Fatalf("around the person: %+v", people)
	}
	return people[0]
}

func TestTheVolunteerHearsOnceHeHasSaidYes(t *testing.T) {
	w := newWorld(t)
	first := w.send(partnerintake.ReferralText{Agrees: "person"})
	c := must(w.Decide(ctx, worker, first, partnerintake.ReferralDecision{Accept: true})).Case
	answer := func(answer string) {
		must(w.cases.RecordAnswer(ctx, worker, c, w.referrer(c).ID, caseload.NewsAnswer{Answer: answer, GivenBy: "person", How: "spoken"}))
		w.waitsFor(tasklist.AskForPartner)
	}
	hears := func(id partnerintake.ID, want bool) {
		t.Helper()
		if got := must(w.Desk().Get(ctx, w.manager, id)); got.Hears != want {
			t.Errorf("the partner sees %+v", got)
		}
	}
	w.waitsFor(tasklist.AskForPartner, worker)
	hears(first, false)
	answer(caseload.HearsProgress)
	hears(first, true)

	second := w.send(partnerintake.ReferralText{})
	must(w.Decide(ctx, worker, second, partnerintake.ReferralDecision{Accept: true, Known: c}))
	w.waitsFor(tasklist.AskForPartner, worker)
	hears(second, false)
	answer(caseload.HearsHealth)
	hears(first, true)
	hears(second, true)
	answer(caseload.HearsNothing)
	hears(first, false)
	hears(second, false)
}

func TestAReferralThatAnEarlierReleaseAcceptedShowsToo(t *testing.T) {
	for agrees, asked := range map[string][]domain.Actor{"": {worker}, "person": nil} {
		w := newWorld(t)
		id := w.send(partnerintake.ReferralText{})
		c := must(w.Decide(ctx, worker, id, partnerintake.ReferralDecision{Accept: true, Agrees: agrees})).Case
		w.waitsFor(tasklist.AskForPartner, asked...)
		w.store.Drop(func(k domaintest.Key) bool { return k.Table == table.Circle })
		w.is(nil, w.store.Update(ctx, func(tx domain.Tx) error {
			var k partnerintake.Card
			must(tx.Get(table.PartnerReferralCards, domain.NodeOwner, string(id), &k))
			k.Introduced = false
			return tx.Put(table.PartnerReferralCards, domain.NodeOwner, string(id), k)
		}))
		w.is(nil, w.Sweep(ctx))
		if got := w.referrer(c); (got.Hears != "") != (agrees != "") || !got.Follows {
			t.Errorf("with %q: %+v", agrees, got)
		}
		w.waitsFor(tasklist.AskForPartner, asked...)
	}
}
