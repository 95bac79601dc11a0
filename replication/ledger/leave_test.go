package ledger_test

import (
	"crypto/ed25519"
	"errors"
	"testing"

	"serasi/replication/ledger"
)

// switchTo puts a version in force.
func (w *world) switchTo(v uint16) {
	w.t.Helper()
	b := &ledger.SwitchBody{Version: v}
	b.Approvals = w.approvals(ledger.Switch, ledger.FederationSubject(), b, w.officers...)
	w.must(w.sign(w.charter.Founders[0].Code, ledger.Command{Act: ledger.Switch, Subject: ledger.FederationSubject(), Body: b}), nil)
}

func (w *world) leave(code ledger.NodeID) ledger.Signed {
	w.t.Helper()
	return w.sign(code, ledger.Command{Act: ledger.Leave, Subject: ledger.MemberSubject(code), Body: &ledger.LeaveBody{}})
}

// release ends a service referral by the officers' word.
func (w *world) release(actor ledger.NodeID, id byte, by ...ed25519.PrivateKey) ledger.Signed {
	w.t.Helper()
	h := ledger.HandoffOf(ledger.ID{id})
	b := &ledger.ReassignBody{To: w.handoff(id).From}
	b.Approvals = w.approvals(ledger.Reassign, h, b, by...)
	return w.sign(actor, ledger.Command{Act: ledger.Reassign, Subject: h, Body: b})
}

// Neither a balai that answers for something nor the last voter may leave; one that has
// left says nothing any more, and can be invited again.
func TestLeave(t *testing.T) {
	w := found(t, "MGL", "SRK", "GWA")
	w.refused(w.leave("GWA"), nil, ledger.NotInForce)
	w.switchTo(2)
	w.refused(w.sign("SRK", ledger.Command{Act: ledger.Leave, Subject: ledger.MemberSubject("GWA"), Body: &ledger.LeaveBody{}}),
		nil, ledger.NotYours)
	w.must(w.offer(1, "MGL", "SRK", 7))
	w.refused(w.leave("MGL"), nil, ledger.StillNeeded)
	w.refused(w.leave("SRK"), nil, ledger.StillNeeded) // the offer waits for its answer
	w.must(w.step(1, "SRK", ledger.Accept, ledger.StepBody{}), nil)
	w.must(w.step(1, "SRK", ledger.Receive, receipt(7)), nil)
	w.refused(w.leave("SRK"), nil, ledger.StillNeeded) // the case is its own now
	w.must(w.leave("MGL"), nil)
	w.standing("MGL", ledger.Left)
	if w.member("MGL").Voter {
		t.Error("it still votes")
	}
	w.refused(w.leave("MGL"), nil, ledger.KeyRetired)
	s, p := w.offer(2, "SRK", "MGL", 7)
	w.refused(s, p, ledger.PeerNotActive)
	w.must(w.seat("SRK", []ledger.NodeID{"GWA"}, w.officers...), nil)
	w.refused(w.leave("GWA"), nil, ledger.StillNeeded) // the only voter
	w.join("GWA", "MGL", 2)
	w.standing("MGL", ledger.Active)
	w.consistent()
}

// A referral whose balai is gone ends by the officers' word once the lease is
// over, and in no other case.
func TestReferralOfABalaiThatIsGone(t *testing.T) {
	w := found(t, "MGL", "SRK", "GWA")
	two := w.officers[:2]
	w.must(w.offerOf(1, "MGL", w.referralTerms("SRK")))
	w.must(w.offer(2, "MGL", "SRK", 7))
	w.refused(w.release("MGL", 1, two...), nil, ledger.NotInForce)
	w.switchTo(2)
	w.refused(w.release("MGL", 1, two...), nil, ledger.NotNow) // its sender withdraws it
	w.refused(w.release("MGL", 2, two...), nil, ledger.BadTerms)
	w.must(w.step(1, "SRK", ledger.Accept, ledger.StepBody{}), nil)
	w.refused(w.release("MGL", 1, two...), nil, ledger.LeaseNotOver)
	w.pass(ledger.Lease)
	w.refused(w.release("MGL", 1, two[0]), nil, ledger.TooFewOfficers)
	late := w.step(1, "SRK", ledger.Report, ledger.StepBody{})
	w.must(w.release("GWA", 1, two...), nil)
	if h := w.handoff(1); h.Stage != ledger.Lapsed {
		t.Errorf("it stands at %v", h.Stage)
	}
	w.refused(late, nil, ledger.MovedOn)
	w.consistent()
}

// referralStages are those without a deadline, and the steps of the destination that lead there.
var referralStages = []struct {
	steps []ledger.Act
	end   ledger.Stage
}{
	{[]ledger.Act{ledger.Accept}, ledger.Lapsed},
	{[]ledger.Act{ledger.Accept, ledger.Start}, ledger.Lapsed},
	{[]ledger.Act{ledger.Accept, ledger.Start, ledger.Hold}, ledger.Lapsed},
	{[]ledger.Act{ledger.Accept, ledger.Report}, ledger.Closed},
}

// withReferralsOfMGL is a ledger of version 5 in which SRK has a case from GWA, and a referral from MGL in each of referralStages.
func withReferralsOfMGL(t tb) *world {
	w := found(t, "MGL", "SRK", "GWA")
	w.switchTo(5)
	w.must(w.offer(9, "GWA", "SRK", 7))
	w.must(w.step(9, "SRK", ledger.Accept, ledger.StepBody{}), nil)
	w.must(w.step(9, "SRK", ledger.Receive, receipt(7)), nil)
	for i, stage := range referralStages {
		id := byte(i + 1)
		w.must(w.offerOf(id, "MGL", w.referralTerms("SRK")))
		for _, act := range stage.steps {
			w.must(w.step(id, "SRK", act, ledger.StepBody{}), nil)
		}
	}
	return w
}

// endings is a ledger in which all happens that version 6 has brought.
func endings(t tb) *world {
	w := withReferralsOfMGL(t)
	w.must(w.verdict("GWA", ledger.Revoke, "MGL", w.officers...), nil)
	w.switchTo(6)
	for i := range referralStages {
		w.must(w.release("GWA", byte(i+1), w.officers...), nil)
	}
	w.must(w.leave("SRK"), nil)
	return w
}

func TestAReferralWhoseSenderIsOutCanBeEnded(t *testing.T) {
	w := withReferralsOfMGL(t)
	w.must(w.verdict("GWA", ledger.Revoke, "MGL", w.officers...), nil)
	w.refused(w.release("GWA", 1, w.officers...), nil, ledger.LeaseNotOver) // version 5 keeps its rules
	w.refused(w.release("GWA", 4, w.officers...), nil, ledger.NotNow)
	w.switchTo(6)
	for i, stage := range referralStages {
		id := byte(i + 1)
		w.refused(w.leave("SRK"), nil, ledger.StillNeeded)
		w.refused(w.release("GWA", id, w.officers[0]), nil, ledger.TooFewOfficers)
		w.must(w.release("GWA", id, w.officers...), nil)
		if got := w.handoff(id).Stage; got != stage.end {
			t.Errorf("after %v it ends as %v, want %v", stage.steps, got, stage.end)
		}
		w.refused(w.release("GWA", id, w.officers...), nil, ledger.NotNow)
	}
	w.must(w.leave("SRK"), nil)
	w.consistent()
}

func TestAReferralOfAMemberIsNotEndedEarly(t *testing.T) {
	w := withReferralsOfMGL(t)
	w.switchTo(6)
	w.must(w.verdict("GWA", ledger.Suspend, "MGL", w.officers...), nil)
	w.refused(w.release("GWA", 1, w.officers...), nil, ledger.LeaseNotOver)
	w.refused(w.release("GWA", 4, w.officers...), nil, ledger.NotNow)
}

func TestABalaiLeavesWithItsCasesFromVersion6(t *testing.T) {
	w := found(t, "MGL", "SRK", "GWA")
	w.switchTo(5)
	w.must(w.offer(1, "MGL", "SRK", 7))
	w.must(w.step(1, "SRK", ledger.Accept, ledger.StepBody{}), nil)
	w.must(w.step(1, "SRK", ledger.Receive, receipt(7)), nil)
	w.refused(w.leave("SRK"), nil, ledger.StillNeeded)
	w.switchTo(6)
	w.must(w.leave("SRK"), nil)
	if c, _ := w.state.Custody(w.handoff(1).Case); c.Owner != "SRK" {
		t.Errorf("the ledger names %q for the case", c.Owner)
	}
	w.pass(ledger.Lease) // the case is not lost to the others
	w.must(w.reassign("GWA", 7, "MGL", w.officers...), nil)
	w.consistent()
}

// What lies above the version in force is answered alike by a binary that knows
// it and by one that does not.
func TestNotInForceYet(t *testing.T) {
	w := found(t, "MGL", "SRK", "GWA")
	c := w.command("MGL", ledger.Command{Act: ledger.Leave, Subject: ledger.MemberSubject("MGL"), Body: &ledger.LeaveBody{}})
	c.Version = 1 // an act that version 1 does not have
	if _, err := ledger.Sign(w.keys["MGL"], c); !errors.Is(err, ledger.ErrMalformed) {
		t.Errorf("signed: %v", err)
	}
	early := w.leave("MGL")
	w.refused(early, nil, ledger.NotInForce)
	w.switchTo(2)
	w.must(early, nil) // the same bytes
}
