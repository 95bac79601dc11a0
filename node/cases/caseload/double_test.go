package caseload_test

import (
	"context"
	"slices"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
)

func verdicts(list []caseload.Double) (out []domain.Verdict) {
	for _, d := range list {
		out = append(out, d.Verdict)
	}
	return out
}

func TestSuspectsBeforeACaseIsOpened(t *testing.T) {
	ctx := context.Background()
	d := newDesk(t, "BKS", wib)
	first := opened(t, d, named("Paimin Kromo"))
	got, err := d.Suspects(ctx, worker, []domain.IdentityDetail{named("Paimin Kromo")})
	ok(t, err)
	if len(got) != 1 || got[0].Card.ID != first.ID || !got[0].Strong || got[0].Verdict != domain.Undecided {
		t.Errorf("suspects %+v", got)
	}
	if got, err := d.Suspects(ctx, worker, []domain.IdentityDetail{named("Suroso")}); err != nil || len(got) != 0 {
		t.Errorf("for somebody else: %v, %v", got, err)
	}
	_, err = d.Suspects(ctx, worker, []domain.IdentityDetail{{Kind: "colour", Value: "red", Standing: domain.Stated}})
	kind(t, err, domain.Invalid)
	last := d.trail.lines()[len(d.trail.lines())-1]
	if last.What != "doubles" || last.Act != string(domain.Find) {
		t.Errorf("the look was recorded as %+v", last)
	}
}

func TestJudgementsAreRememberedAndTakenBack(t *testing.T) {
	ctx := context.Background()
	d := newDesk(t, "BKS", wib)
	a, b := opened(t, d, named("Paimin")), opened(t, d, named("Paimin"))
	also := func(id domain.CaseID) int {
		o, err := d.Get(ctx, worker, id)
		ok(t, err)
		return len(o.Also)
	}
	list, err := d.Doubles(ctx, worker, a.ID)
	ok(t, err)
	if !slices.Equal(verdicts(list), []domain.Verdict{domain.Undecided}) {
		t.Fatalf("before anybody decided: %+v", list)
	}
	for _, step := range []struct {
		verdict domain.Verdict
		also    int
	}{{domain.SameOne, 1}, {domain.Undecided, 0}, {domain.Different, 0}, {domain.SameOne, 1}} {
		_, err := d.Judge(ctx, worker, a.ID, b.ID, domain.Judgement{Verdict: step.verdict, Why: "KTP lama"})
		ok(t, err)
		for _, id := range []domain.CaseID{a.ID, b.ID} { // seen from both sides
			list, err := d.Doubles(ctx, worker, id)
			ok(t, err)
			if !slices.Equal(verdicts(list), []domain.Verdict{step.verdict}) || also(id) != step.also {
				t.Errorf("after %s: %v, %d other cases", step.verdict, verdicts(list), also(id))
			}
		}
	}
	list, err = d.Doubles(ctx, worker, b.ID)
	ok(t, err)
	if past := list[0].Decision.Past; len(past) != 3 || past[0].Verdict != domain.SameOne || past[0].By != worker.User || past[0].Why != "KTP lama" {
		t.Errorf("what was said before: %+v", past)
	}
}

func TestADecisionOutlivesAChangeOfName(t *testing.T) {
	ctx := context.Background()
	d := newDesk(t, "BKS", wib)
	a, b := opened(t, d, named("Paimin")), opened(t, d, named("Gendon"))
	_, err := d.Judge(ctx, worker, a.ID, b.ID, domain.Judgement{Verdict: domain.SameOne})
	ok(t, err)
	list, err := d.Doubles(ctx, worker, a.ID)
	ok(t, err)
	if !slices.Equal(verdicts(list), []domain.Verdict{domain.SameOne}) {
		t.Errorf("names that match no more: %+v", list)
	}
}

func TestJudgeRefuses(t *testing.T) {
	ctx := context.Background()
	d := newDesk(t, "BKS", wib)
	a, b := opened(t, d, named("Paimin")), opened(t, d, named("Paimin"))
	again, _, _, err := d.Open(ctx, worker, domain.Intake{Again: a.ID, Urgency: domain.NotUrgent, Basis: domain.ByPublicTask})
	ok(t, err)
	same := domain.Judgement{Verdict: domain.SameOne}
	_, err = d.Judge(ctx, worker, a.ID, again.ID, same)
	kind(t, err, domain.Conflict)
	_, err = d.Judge(ctx, worker, a.ID, id[domain.CaseID]("f"), same)
	kind(t, err, domain.NotFound)
	_, err = d.Judge(ctx, worker, a.ID, b.ID, domain.Judgement{Verdict: "maybe"})
	kind(t, err, domain.Invalid)
	d.allow(func(_ domain.Actor, act domain.Action, c *domain.Case) bool {
		return act != domain.ReadCase || c.ID != b.ID
	})
	_, err = d.Judge(ctx, worker, a.ID, b.ID, same)
	kind(t, err, domain.Forbidden)
	d.allow(func(_ domain.Actor, act domain.Action, c *domain.Case) bool { return c == nil || c.ID != b.ID })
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
	asked := func(who domain.Actor, likely, due int) {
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
	other := domain.Actor{User: "0123456789abcdef0123456789abcdef", Name: "Tini"}
	srk.mu.Lock()
	srk.may = func(by domain.Actor, _ domain.Action, c *domain.Case) bool {
		return by.User != other.User || c == nil || c.ID != before.ID
	}
	srk.mu.Unlock()
	asked(other, 0, 0)

	for _, step := range []struct {
		verdict domain.Verdict
		asked   int
	}{{domain.Different, 0}, {domain.Undecided, 1}, {domain.SameOne, 0}} {
		_, err := srk.Judge(ctx, worker, before.ID, there.ID, domain.Judgement{Verdict: step.verdict}) // from the other side
		ok(t, err)
		asked(worker, step.asked, step.asked)
	}
	if o, err := srk.Get(ctx, worker, before.ID); err != nil || o.Likely != 0 {
		t.Errorf("the case that was here says %d, %v", o.Likely, err)
	}
}
