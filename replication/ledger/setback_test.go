package ledger_test

import (
	"crypto/ed25519"
	"testing"
	"time"

	"serasi/replication/ledger"
)

const day = 24 * time.Hour

func (w *world) setBack(actor ledger.NodeID, by ...ed25519.PrivateKey) ledger.Signed {
	w.t.Helper()
	b := &ledger.SetBackBody{}
	b.Approvals = w.approvals(ledger.SetBack, ledger.FederationSubject(), b, by...)
	return w.sign(actor, ledger.Command{Act: ledger.SetBack, Subject: ledger.FederationSubject(), Body: b})
}

func (w *world) setBackMotion() ledger.Motion {
	return w.state.MotionFor(ledger.SetBack, ledger.FederationSubject(), ledger.ContentOf(&ledger.SetBackBody{}))
}

// leap commits one tick of a clock that is ahead. Later stamps are right again.
func (w *world) leap(by time.Duration) {
	w.t.Helper()
	now := w.now
	w.pass(by)
	w.now = now
}

func (w *world) time() ledger.Time {
	_, _, t := w.state.Head()
	return t
}

// leaptAndSetBack is a ledger in which work goes on before, during and after a leap.
func leaptAndSetBack(t tb) *world {
	w := found(t, "BTR", "GWA", "MGL", "SRK", "BKS")
	two := w.officers[:2]
	w.must(w.offer(1, "MGL", "SRK", 1))
	w.must(w.step(1, "SRK", ledger.Accept, ledger.StepBody{}), nil)
	w.must(w.invite("MGL", "KRT", "before"), nil)
	w.leap(400 * day)
	w.must(w.offer(2, "MGL", "SRK", 2))
	w.must(w.offer(3, "MGL", "SRK", 3))
	w.must(w.step(3, "SRK", ledger.Accept, ledger.StepBody{}), nil)
	w.must(w.offer(4, "MGL", "SRK", 4))
	w.must(w.said(4, "SRK", ledger.Decline, ledger.StepBody{Reason: 3}, "advice"))
	w.must(w.verdict("SRK", ledger.Suspend, "GWA", two...), nil)
	w.switchTo(3)
	w.must(w.approve("SRK", w.setBackMotion(), w.officers[0]), nil)
	w.must(w.setBack("SRK", two...), nil)
	w.must(w.invite("MGL", "KRT", "after"), nil)
	return w
}

func TestWhatFollowsWhenTheTimeIsSetBack(t *testing.T) {
	w := leaptAndSetBack(t)
	w.consistent()
	back := w.now - 1
	if w.time() != w.now {
		t.Fatalf("the time is %v, the clocks show %v", w.time().Time(), w.now.Time())
	}
	for id, want := range map[byte]struct {
		stage    ledger.Stage
		deadline ledger.Time
	}{
		1: {ledger.Lapsed, 0},
		2: {ledger.Offered, back.Add(time.Hour)},
		3: {ledger.Accepted, back.Add(2 * time.Hour)},
		4: {ledger.Declined, back.Add(ledger.KeepLastMessage)},
	} {
		if h := w.handoff(id); h.Stage != want.stage || h.Deadline != want.deadline || h.Offered > back || h.Ended > back {
			t.Errorf("handoff %d: %+v, want %+v", id, h, want)
		}
	}
	if since := w.custody(2).Since; since != back {
		t.Errorf("custody since %v", since.Time())
	}
	w.refused(w.step(1, "SRK", ledger.Receive, receipt(1)), nil, ledger.NotNow)
	w.refused(w.request("MGL", founding("KRT", 1), "before"), nil, ledger.BadInvitation)
	w.must(w.request("MGL", founding("KRT", 1), "after"), nil)
	w.must(w.step(3, "SRK", ledger.Receive, receipt(3)), nil)
	w.must(w.offer(5, "MGL", "SRK", 1))
	w.must(w.step(5, "SRK", ledger.Wait, ledger.StepBody{Expected: w.now.Add(7 * day)}), nil)

	w.pass(ledger.SuspendedFor - time.Minute)
	w.standing("GWA", ledger.Suspended)
	if h := w.handoff(2); h.Stage != ledger.Expired {
		t.Errorf("an offer of the leap is %v after its term", h.Stage)
	}
	w.pass(time.Minute)
	w.standing("GWA", ledger.Active)
	w.consistent()
}

func TestOnlyOfficersSetTheTimeBackAndOnlyOnce(t *testing.T) {
	w := found(t, "MGL", "SRK", "GWA")
	two := w.officers[:2]
	w.switchTo(2)
	w.leap(400 * day)
	w.refused(w.setBack("SRK", two...), nil, ledger.NotInForce)
	w.refused(w.approve("SRK", w.setBackMotion(), two[0]), nil, ledger.BadTerms) // as the programs before say
	w.switchTo(3)
	w.refused(w.setBack("SRK", two[0]), nil, ledger.TooFewOfficers)

	other := w.state.MotionFor(ledger.Suspend, ledger.MemberSubject("GWA"), ledger.Hash{})
	w.must(w.approve("SRK", other, two[0]), nil)
	signed := w.approvals(ledger.SetBack, ledger.FederationSubject(), &ledger.SetBackBody{}, two...)
	first := w.setBack("SRK", two...)
	if r := w.must(first, nil); r.Time != w.now || len(w.state.Motions()[other]) != 1 {
		t.Errorf("set back to %v; motions that wait: %v", r.Time.Time(), w.state.Motions())
	}

	w.leap(day)
	leapt := w.time()
	w.must(first, nil) // answered as before
	w.refused(
		w.sign("MGL", ledger.Command{Act: ledger.SetBack, Subject: ledger.FederationSubject(), Body: &ledger.SetBackBody{Approvals: signed}}),
		nil, ledger.TooFewOfficers,
	)
	if w.time() != leapt {
		t.Error("old signatures set the time back again")
	}
	w.consistent()
}

func TestSettingBackShortensNoTerm(t *testing.T) {
	w := found(t, "BKS", "GWA", "MGL", "SRK", "BTR")
	w.switchTo(3)
	w.must(w.offer(1, "MGL", "SRK", 1))
	w.must(w.offer(2, "MGL", "SRK", 2))
	w.must(w.step(2, "SRK", ledger.Wait, ledger.StepBody{Expected: w.now.Add(9 * day)}), nil)
	w.must(w.invite("MGL", "KRT", "seed"), nil)
	w.must(w.verdict("SRK", ledger.Suspend, "GWA", w.officers...), nil)
	offered, waiting, until := w.handoff(1), w.handoff(2), w.member("GWA").Until
	w.leap(30 * time.Minute)
	w.must(w.setBack("SRK", w.officers...), nil)
	if w.handoff(1) != offered || w.handoff(2) != waiting || w.member("GWA").Until != until {
		t.Errorf("what was promised before the leap has changed: %+v, %+v", w.handoff(1), w.handoff(2))
	}
	w.must(w.request("MGL", founding("KRT", 1), "seed"), nil)
	w.consistent()
}

// A lease lasts its 15 true days, whether its balai was last heard before the leap or in it.
func TestSettingBackShortensNoLease(t *testing.T) {
	w := found(t, "BKS", "MGL", "SRK")
	two := w.officers[:2]
	w.switchTo(3)
	w.must(w.offer(1, "MGL", "BKS", 1))
	w.leap(400 * day)
	w.now = w.now.Add(5 * day)
	w.must(w.offer(2, "SRK", "BKS", 2))
	w.must(w.setBack("BKS", two...), nil)
	for id, left := range []time.Duration{10 * day, 5 * day} {
		w.pass(left - time.Minute)
		w.refused(w.reassign("BKS", byte(id+1), "BKS", two...), nil, ledger.LeaseNotOver)
		w.pass(time.Minute)
		w.must(w.reassign("BKS", byte(id+1), "BKS", two...), nil)
	}
	w.consistent()
}

func TestASpentBudgetDoesNotBarTheWayBack(t *testing.T) {
	ch := charter("SRK")
	ch.Daily = 1000
	w := unfounded(t, ch)
	w.officers = officers(3)
	w.must(w.genesis(), nil)
	w.switchTo(3)
	w.leap(400 * day)
	tick := func() ledger.Signed {
		return w.sign("SRK", ledger.Command{Act: ledger.Tick, Subject: ledger.FederationSubject(), Body: &ledger.TickBody{}})
	}
	for w.apply(tick(), nil).Refused == 0 {
	}
	w.now = w.now.Add(2 * day)
	w.refused(tick(), nil, ledger.OverBudget)
	w.must(w.approve("SRK", w.setBackMotion(), w.officers[0]), nil)
	w.must(w.setBack("SRK", w.officers...), nil)
	w.must(tick(), nil)
}
