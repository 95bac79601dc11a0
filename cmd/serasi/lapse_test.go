package main

import (
	"slices"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain/referral"
	"serasi/node/office/tasklist"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/release"
	"serasi/node/tests/nodetest/wait"
	"serasi/testdata/long"
)

// lastThatEndsCareAtALapse is release 0.7.
const lastThatEndsCareAtALapse = "3dfa367f"

// A lapsingTransfer is a resident who has arrived and has a bed, and whose handover nobody signs.
type lapsingTransfer struct {
	from, to             neighbour
	handoff, here, there string
	house                string
}

func TestALapseAfterTheArrivalBesideRelease07(t *testing.T) {
	long.ProofOnly(t)
	t.Parallel()
	f := startBeside(t, lastThatEndsCareAtALapse, release.Program(t, lastThatEndsCareAtALapse), "MGL")
	today, older := f.staffOf("SRK"), f.staffOf("MGL")
	today.awaitReady()
	older.awaitReady()
	fromOlder, toOlder := arrive(older, today, "Wartini Prawiro", time.Hour), arrive(today, older, "Rosmala Harahap", time.Hour)
	last := today.awaitHandoff(toOlder.handoff, "the arrival", func(h referral.Handoff) bool { return !h.Arrived.IsZero() })
	f.must(f.StopAll())
	f.must(f.SetClocks(last.Deadline.Add(time.Minute)))
	for _, n := range f.State.Nodes {
		f.must(f.Start(t.Context(), n))
	}
	today.awaitReady()
	older.awaitReady()

	fromOlder.awaitLapse()
	today.awaitTask(fromOlder.handoff, tasklist.LapsedHere)
	isIncomplete := func(h referral.Handoff) bool { return h.Copy.Cause == referral.CauseWithheld }
	today.awaitHandoff(fromOlder.handoff, "an incomplete copy", isIncomplete)
	today.prescribes(fromOlder.there, "Fenitoin")
	wait.For(t, "the new order at the earlier release", func() bool { return len(older.chartOf(fromOlder.here).List) == 2 })
	fromOlder.offerAgain()
	shift, err := today.worker.GetShift(t.Context(), fromOlder.house, client.GetShiftQuery{})
	f.must(err)
	if len(shift.Residents) != 1 || len(shift.Residents[0].Medicines.Status.Lines) != 2 {
		t.Errorf("she has lost her bed or a medicine: %+v", shift.Residents)
	}

	toOlder.awaitLapse()
	today.awaitTask(toOlder.handoff, tasklist.ToOfferAgain)
	today.awaitTask(toOlder.handoff, tasklist.ChartClosedThere)
	toOlder.offerAgain()
	if lines := older.chartOf(toOlder.there).List; len(lines) != 1 {
		t.Errorf("the earlier release has the medicines %+v", lines)
	}
}

func arrive(from, to neighbour, name string, term time.Duration) lapsingTransfer {
	ctx := from.t.Context()
	house, err := to.head.AddHouse(ctx, client.HousePlan{Name: "Wisma " + name, Beds: []client.Bed{{Name: "1"}}})
	to.ok(nil, err)
	x := lapsingTransfer{from: from, to: to, here: from.opens(name), house: house.ID}
	from.prescribes(x.here, "Insulin")
	terms := client.Terms{To: to.code, Reason: "uji", Wanted: "asrama", Basis: "vital interest", BasisWhy: "darurat", Residential: true}
	terms.ArriveIn = int(term.Seconds())
	offer, err := from.head.OfferTransfer(ctx, x.here, terms)
	from.ok(nil, err)
	x.handoff = offer.ID
	worker, err := to.worker.Me(ctx)
	to.ok(nil, err)
	to.awaitStage(x.handoff, "offered")
	to.ok(to.head.ActOnHandoff(ctx, x.handoff, "accept", client.Said{Worker: worker.User}))
	x.there = string(to.awaitHandoff(x.handoff, "the file", func(h referral.Handoff) bool { return h.Packet == "here" }).Case)
	to.ok(to.worker.AddHandoffNote(ctx, x.handoff, client.NewHandoffNote{Kind: "arrived", Text: "lelah"}))
	to.ok(to.worker.Admit(ctx, x.there, client.Admission{Bed: house.Beds[0].ID, From: to.chartOf(x.there).Day}))
	return x
}

func (x lapsingTransfer) awaitLapse() {
	x.from.awaitStage(x.handoff, "lapsed")
	x.to.awaitStage(x.handoff, "lapsed")
}

func (x lapsingTransfer) offerAgain() {
	id, _ := x.from.offersUntilAccepted(x.here, x.to)
	x.to.ok(x.to.head.ActOnHandoff(x.to.t.Context(), id, "receive", client.Said{Form: nodetest.Record}))
	x.to.awaitStage(id, "received")
	x.from.awaitStage(id, "received")
}

func (n neighbour) awaitTask(handoff, kind string) {
	wait.For(n.t, "the head's task "+kind, func() bool {
		tasks, err := n.head.ListErrands(n.t.Context(), client.ListErrandsQuery{Kind: kind})
		return err == nil && slices.ContainsFunc(tasks.Items, func(e client.Errand) bool { return e.Handoff == handoff })
	})
}
