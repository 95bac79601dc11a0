package district_test

import (
	"testing"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/caseworktest"
	"serasi/node/casework/table"
	"serasi/node/district"
	"serasi/node/waits"
)

func (w *world) referrer(id casework.CaseID) caseload.Around {
	w.t.Helper()
	people := must(w.cases.Circle(ctx, worker, id, casework.Indonesian)).People
	if len(people) != 1 || people[0].Name != "Endah" || people[0].Office != "Puskesos Jebres" {
		w.t.Fatalf("around the person: %+v", people)
	}
	return people[0]
}

func TestTheVolunteerHearsOnceHeHasSaidYes(t *testing.T) {
	w := newWorld(t)
	first := w.send(district.ReferralText{Agrees: "person"})
	c := must(w.Decide(ctx, worker, first, district.ReferralDecision{Accept: true})).Case
	answer := func(answer string) {
		must(w.cases.RecordAnswer(ctx, worker, c, w.referrer(c).ID, caseload.NewsAnswer{Answer: answer, GivenBy: "person", How: "spoken"}))
		w.waitsFor(waits.AskForPartner)
	}
	hears := func(id district.ID, want bool) {
		t.Helper()
		if got := must(w.Desk().Get(ctx, w.manager, id)); got.Hears != want {
			t.Errorf("the partner sees %+v", got)
		}
	}
	w.waitsFor(waits.AskForPartner, worker)
	hears(first, false)
	answer(caseload.HearsProgress)
	hears(first, true)

	second := w.send(district.ReferralText{})
	must(w.Decide(ctx, worker, second, district.ReferralDecision{Accept: true, Known: c}))
	w.waitsFor(waits.AskForPartner, worker)
	hears(second, false)
	answer(caseload.HearsHealth)
	hears(first, true)
	hears(second, true)
	answer(caseload.HearsNothing)
	hears(first, false)
	hears(second, false)
}

func TestAReferralThatAnEarlierReleaseAcceptedShowsToo(t *testing.T) {
	for agrees, asked := range map[string][]casework.Actor{"": {worker}, "person": nil} {
		w := newWorld(t)
		id := w.send(district.ReferralText{})
		c := must(w.Decide(ctx, worker, id, district.ReferralDecision{Accept: true, Agrees: agrees})).Case
		w.waitsFor(waits.AskForPartner, asked...)
		w.store.Drop(func(k caseworktest.Key) bool { return k.Table == table.Circle })
		w.is(nil, w.store.Update(ctx, func(tx casework.Tx) error {
			var k district.Card
			must(tx.Get(table.PartnerReferralCards, casework.NodeOwner, string(id), &k))
			k.Introduced = false
			return tx.Put(table.PartnerReferralCards, casework.NodeOwner, string(id), k)
		}))
		w.is(nil, w.Sweep(ctx))
		if got := w.referrer(c); (got.Hears != "") != (agrees != "") || !got.Follows {
			t.Errorf("with %q: %+v", agrees, got)
		}
		w.waitsFor(waits.AskForPartner, asked...)
	}
}
