package caseload_test

import (
	"context"
	"slices"
	"testing"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
)

func verdicts(list []caseload.Double) (out []casework.Verdict) {
	for _, d := range list {
		out = append(out, d.Verdict)
	}
	return out
}

func TestSuspectsBeforeACaseIsOpened(t *testing.T) {
	ctx := context.Background()
	d := newDesk(t, "BKS", wib)
	first := opened(t, d, named("Paimin Kromo"))
	got, err := d.Suspects(ctx, worker, []casework.Claim{named("Paimin Kromo")})
	ok(t, err)
	if len(got) != 1 || got[0].Card.ID != first.ID || !got[0].Strong || got[0].Verdict != casework.Undecided {
		t.Errorf("suspects %+v", got)
	}
	if got, err := d.Suspects(ctx, worker, []casework.Claim{named("Suroso")}); err != nil || len(got) != 0 {
		t.Errorf("for somebody else: %v, %v", got, err)
	}
	_, err = d.Suspects(ctx, worker, []casework.Claim{{Kind: "colour", Value: "red", Standing: casework.Stated}})
	kind(t, err, casework.Invalid)
	last := d.trail.lines()[len(d.trail.lines())-1]
	if last.What != "doubles" || last.Act != string(casework.Find) {
		t.Errorf("the look was recorded as %+v", last)
	}
}

func TestJudgementsAreRememberedAndTakenBack(t *testing.T) {
	ctx := context.Background()
	d := newDesk(t, "BKS", wib)
	a, b := opened(t, d, named("Paimin")), opened(t, d, named("Paimin"))
	also := func(id casework.CaseID) int {
		o, err := d.Get(ctx, worker, id)
		ok(t, err)
		return len(o.Also)
	}
	list, err := d.Doubles(ctx, worker, a.ID)
	ok(t, err)
	if !slices.Equal(verdicts(list), []casework.Verdict{casework.Undecided}) {
		t.Fatalf("before anybody decided: %+v", list)
	}
	for _, step := range []struct {
		verdict casework.Verdict
		also    int
	}{{casework.SameOne, 1}, {casework.Undecided, 0}, {casework.Different, 0}, {casework.SameOne, 1}} {
		_, err := d.Judge(ctx, worker, a.ID, b.ID, casework.Judgement{Verdict: step.verdict, Why: "KTP lama"})
		ok(t, err)
		for _, id := range []casework.CaseID{a.ID, b.ID} { // seen from both sides
			list, err := d.Doubles(ctx, worker, id)
			ok(t, err)
			if !slices.Equal(verdicts(list), []casework.Verdict{step.verdict}) || also(id) != step.also {
				t.Errorf("after %s: %v, %d other cases", step.verdict, verdicts(list), also(id))
			}
		}
	}
	list, err = d.Doubles(ctx, worker, b.ID)
	ok(t, err)
	if past := list[0].Decision.Past; len(past) != 3 || past[0].Verdict != casework.SameOne || past[0].By != worker.User || past[0].Why != "KTP lama" {
		t.Errorf("what was said before: %+v", past)
	}
}

func TestADecisionOutlivesAChangeOfName(t *testing.T) {
	ctx := context.Background()
	d := newDesk(t, "BKS", wib)
	a, b := opened(t, d, named("Paimin")), opened(t, d, named("Gendon"))
	_, err := d.Judge(ctx, worker, a.ID, b.ID, casework.Judgement{Verdict: casework.SameOne})
	ok(t, err)
	list, err := d.Doubles(ctx, worker, a.ID)
	ok(t, err)
	if !slices.Equal(verdicts(list), []casework.Verdict{casework.SameOne}) {
		t.Errorf("names that match no more: %+v", list)
	}
}

func TestJudgeRefuses(t *testing.T) {
	ctx := context.Background()
	d := newDesk(t, "BKS", wib)
	a, b := opened(t, d, named("Paimin")), opened(t, d, named("Paimin"))
	again, _, _, err := d.Open(ctx, worker, casework.Intake{Again: a.ID, Urgency: casework.NotUrgent, Basis: casework.ByPublicTask})
	ok(t, err)
	same := casework.Judgement{Verdict: casework.SameOne}
	_, err = d.Judge(ctx, worker, a.ID, again.ID, same)
	kind(t, err, casework.Conflict)
	_, err = d.Judge(ctx, worker, a.ID, id[casework.CaseID]("f"), same)
	kind(t, err, casework.NotFound)
	_, err = d.Judge(ctx, worker, a.ID, b.ID, casework.Judgement{Verdict: "maybe"})
	kind(t, err, casework.Invalid)
	d.allow(func(_ casework.Actor, act casework.Action, c *casework.Case) bool {
		return act != casework.ReadCase || c.ID != b.ID
	})
	_, err = d.Judge(ctx, worker, a.ID, b.ID, same)
	kind(t, err, casework.Forbidden)
	d.allow(func(_ casework.Actor, act casework.Action, c *casework.Case) bool { return c == nil || c.ID != b.ID })
	list, err := d.Doubles(ctx, worker, a.ID)
	ok(t, err)
	if len(list) != 0 {
		t.Errorf("a case that may not be found was told of: %+v", list)
	}
}

func TestWhoComesAndMayBeKnownIsAskedAbout(t *testing.T) {
	mgl, srk := newDesk(t, "MGL", wib), newDesk(t, "SRK", wib)
	before := opened(t, srk, named("Paimin"))
	opened(t, srk, named("Suroso"))
	c := opened(t, mgl, named("Paimin"))
	b := offered(t, mgl, c.ID, h1, "SRK")
	there := srk.apply(t, srk.adopt(b, srk.arrival(t, mgl, b, h1)))
	asked := func(who casework.Actor, likely, due int) {
		t.Helper()
		o, err := srk.Get(ctx, who, there.ID)
		ok(t, err)
		page, err := srk.Care().Tasks(ctx, who, care.TaskQuery{Whose: care.TasksAll, Kind: care.DueDouble})
		ok(t, err)
		part, err := srk.Care().File(ctx, who, there.ID, care.PartTasks)
		ok(t, err)
		own := len(slices.DeleteFunc(part.Dues, func(d care.Due) bool { return d.Kind != care.DueDouble }))
		if o.Likely != likely || len(page.Items) != due || own != due {
			t.Errorf("the case says %d, the tasks %+v, those of the case %d; want %d and %d", o.Likely, page.Items, own, likely, due)
		}
	}
	asked(worker, 1, 0) // on the way: shown, and nothing to decide yet
	there = srk.apply(t, srk.takeOver(there.ID, h1, 2))
	asked(worker, 1, 1)

	// Whoever may not find the other case is not told that there is one.
	other := casework.Actor{User: "0123456789abcdef0123456789abcdef", Name: "Tini"}
	srk.mu.Lock()
	srk.may = func(by casework.Actor, _ casework.Action, c *casework.Case) bool {
		return by.User != other.User || c == nil || c.ID != before.ID
	}
	srk.mu.Unlock()
	asked(other, 0, 0)

	for _, step := range []struct {
		verdict casework.Verdict
		asked   int
	}{{casework.Different, 0}, {casework.Undecided, 1}, {casework.SameOne, 0}} {
		_, err := srk.Judge(ctx, worker, before.ID, there.ID, casework.Judgement{Verdict: step.verdict}) // from the other side
		ok(t, err)
		asked(worker, step.asked, step.asked)
	}
	if o, err := srk.Get(ctx, worker, before.ID); err != nil || o.Likely != 0 {
		t.Errorf("the case that was here says %d, %v", o.Likely, err)
	}
}
