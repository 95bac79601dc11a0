package ledger_test

import (
	"errors"
	"testing"
	"time"

	"serasi/replication/ledger"
)

// decided returns a command of MGL that all officers have approved.
func (w *world) decided(act ledger.Act, subject ledger.Subject, body ledger.Body) ledger.Signed {
	w.t.Helper()
	ledger.Approved(body, w.approvals(act, subject, body, w.officers...))
	return w.sign("MGL", ledger.Command{Act: act, Subject: subject, Body: body})
}

// mixedMembers has the voters GWA, MGL and SRK. BKS is suspended, TMS is only invited, and ZZZ is unknown.
// MGL has offered SRK case 7 in handoff 1, and a referral in handoff 2.
func mixedMembers(t tb) *world {
	w := found(t, "MGL", "SRK", "GWA")
	w.switchTo(ledger.Version)
	w.join("MGL", "BKS", 1)
	w.must(w.verdict("MGL", ledger.Suspend, "BKS", w.officers...), nil)
	w.must(w.invite("MGL", "TMS", "for TMS"), nil)
	w.must(w.offer(1, "MGL", "SRK", 7))
	w.must(w.offerOf(2, "MGL", w.referralTerms("SRK")))
	return w
}

func TestACommandAboutTheWrongSubjectIsRefused(t *testing.T) {
	w := mixedMembers(t)
	srk := ledger.MemberSubject("SRK")
	motion := w.state.MotionFor(ledger.Suspend, ledger.MemberSubject("GWA"), ledger.Hash{})
	fresh := founding("MGL", 2)
	for _, tt := range []struct {
		act     ledger.Act
		subject ledger.Subject
		body    ledger.Body
		want    ledger.Reason
	}{
		{ledger.Seat, srk, &ledger.SeatBody{Voters: []ledger.NodeID{"MGL"}}, ledger.BadTerms},
		{ledger.Council, srk, &ledger.CouncilBody{K: 1, Seats: 5, Officers: publics(w.officers)}, ledger.BadTerms},
		{ledger.Switch, srk, &ledger.SwitchBody{Version: ledger.Version + 1}, ledger.BadTerms},
		{ledger.Tick, srk, &ledger.TickBody{}, ledger.BadTerms},
		{ledger.SetBack, srk, &ledger.SetBackBody{}, ledger.BadTerms},
		{ledger.Recover, srk, &ledger.RecoverBody{Survivor: "MGL"}, ledger.BadTerms},
		{ledger.Reassign, srk, &ledger.ReassignBody{To: "GWA"}, ledger.BadTerms},
		{ledger.Activate, srk, &ledger.ActivateBody{Entry: founding("TMS", 1)}, ledger.BadTerms},
		{ledger.Approve, srk, &ledger.ApproveBody{Motion: motion, Approval: approval(motion, w.officers[0])}, ledger.MovedOn},
		{ledger.Anchor, srk, &ledger.AnchorBody{}, ledger.NotYours},
		{ledger.Renew, srk, &ledger.RenewBody{Raft: fresh.Raft, TLS: fresh.TLS, Seal: fresh.Seal, Addr: fresh.Addr}, ledger.NotYours},
		{ledger.Invite, ledger.FederationSubject(), &ledger.InviteBody{Expires: w.now.Add(time.Hour)}, ledger.BadTerms},
		{ledger.Read, ledger.CaseOf(ledger.ID{1}), &ledger.StepBody{}, ledger.BadTerms},
		{ledger.Reassign, ledger.CaseOf(ledger.ID{9}), &ledger.ReassignBody{To: "GWA"}, ledger.NoSuch},
		{ledger.Reassign, ledger.HandoffOf(ledger.ID{9}), &ledger.ReassignBody{To: "MGL"}, ledger.NoSuch},
		{ledger.Reassign, ledger.HandoffOf(ledger.ID{2}), &ledger.ReassignBody{To: "GWA"}, ledger.BadTerms},
		{ledger.Revoke, ledger.MemberSubject("TMS"), &ledger.VerdictBody{}, ledger.NoSuch},
		{ledger.Void, ledger.MemberSubject("TMS"), &ledger.VoidBody{From: 1}, ledger.NoSuch},
	} {
		t.Run(tt.act.String(), func(t *testing.T) {
			w.t = t
			w.refused(w.decided(tt.act, tt.subject, tt.body), nil, tt.want)
		})
	}
}

func TestNothingGoesToAMemberThatIsNotActive(t *testing.T) {
	w := mixedMembers(t)
	for _, code := range []ledger.NodeID{"BKS", "TMS", "ZZZ"} {
		w.refused(w.seat("MGL", []ledger.NodeID{code}, w.officers...), nil, ledger.PeerNotActive)
		w.refused(w.step(1, "SRK", ledger.Redirect, ledger.StepBody{Redirect: code}), nil, ledger.PeerNotActive)
		w.refused(w.reassign("GWA", 7, code, w.officers...), nil, ledger.PeerNotActive)
		w.refused(w.succession("GWA", code, w.officers...), nil, ledger.PeerNotActive)
	}
	w.refused(w.succession("BKS", "GWA", w.officers...), nil, ledger.PeerNotActive)
}

func TestVotersAloneKeepToTheSeats(t *testing.T) {
	w := found(t, "MGL", "SRK", "GWA")
	for _, code := range []ledger.NodeID{"AAA", "BBB", "CCC", "DDD"} {
		w.join("MGL", code, 1)
	}
	w.pass(ledger.SeatCooldown)
	sevenOfFive := []ledger.NodeID{"AAA", "BBB", "CCC", "DDD", "GWA", "MGL", "SRK"}
	w.refused(w.seat("MGL", sevenOfFive), nil, ledger.BadTerms)
	threeForOne := []ledger.NodeID{"AAA", "BBB", "CCC", "GWA", "MGL"}
	w.refused(w.seat("MGL", threeForOne), nil, ledger.BadTerms)
}

func TestAnInvitationAdmitsOnlyItsOwnBalai(t *testing.T) {
	w := mixedMembers(t)
	asSRK := w.request("MGL", founding("SRK", 2), "for TMS")
	w.refused(asSRK, nil, ledger.BadInvitation)
	c, _ := ledger.DecodeCommand(asSRK.Bytes)
	w.refused(w.decided(ledger.Request, ledger.MemberSubject("TMS"), c.Body), nil, ledger.BadInvitation)
}

func TestARenewalNeedsWholeKeys(t *testing.T) {
	w, f := found(t, "MGL"), founding("MGL", 2)
	for _, body := range []ledger.RenewBody{
		{Raft: f.Raft, Seal: f.Seal, Addr: f.Addr},
		{Raft: f.Raft, TLS: f.TLS, Seal: f.Seal[1:], Addr: f.Addr},
	} {
		w.refused(w.decided(ledger.Renew, ledger.MemberSubject("MGL"), &body), nil, ledger.BadTerms)
	}
}

func TestGenesisNamesTheKeyOfTheFirstFounder(t *testing.T) {
	w := unfounded(t, charter("MGL"))
	c := w.command("MGL", ledger.Command{Act: ledger.Genesis, Subject: ledger.FederationSubject(), Body: w.genesisBody()})
	w.refused(signWith(t, key("another"), c), nil, ledger.NotYours)
}

func TestAPayloadIsRefusedWhereNoneBelongs(t *testing.T) {
	w := mixedMembers(t)
	w.refused(w.step(1, "SRK", ledger.Accept, ledger.StepBody{}), word("not signed"), ledger.WrongPayload)
	tick, payload := w.said(1, "SRK", ledger.Deliver, ledger.StepBody{}, "with a receipt")
	w.refused(tick, payload, ledger.WrongPayload)
	withdrawal, payload := w.said(9, "MGL", ledger.Withdraw, ledger.StepBody{}, "before the offer")
	w.refused(withdrawal, payload, ledger.WrongPayload)
}

func TestAnOfferOverTheBudgetChangesNothing(t *testing.T) {
	ch := charter("MGL", "SRK", "GWA")
	ch.Daily = 1000
	w := unfounded(t, ch)
	w.must(w.genesis(), nil)
	for id := range byte(1000 / 16) {
		w.must(w.offerOf(id+1, "MGL", w.referralTerms("SRK")))
	}
	offer, payload := w.offerOf(99, "MGL", w.referralTerms("SRK"))
	w.refused(offer, payload, ledger.OverBudget)
}

func TestAMalformedCommandIsNotSigned(t *testing.T) {
	w := found(t, "MGL")
	for name, change := range map[string]func(*ledger.Command){
		"no version":  func(c *ledger.Command) { c.Version = 0 },
		"no actor":    func(c *ledger.Command) { c.Actor = "" },
		"a bad actor": func(c *ledger.Command) { c.Actor = "mgl" },
		"no id":       func(c *ledger.Command) { c.ID = ledger.ID{} },
		"no subject":  func(c *ledger.Command) { c.Subject = ledger.Subject{} },
		"no act":      func(c *ledger.Command) { c.Act = 0 },
		"too long": func(c *ledger.Command) {
			c.Act, c.Body = ledger.Genesis, &ledger.GenesisBody{Core: make([]byte, ledger.MaxCommand-20)}
		},
	} {
		c := w.command("MGL", ledger.Command{Act: ledger.Tick, Subject: ledger.FederationSubject(), Body: &ledger.TickBody{}})
		change(&c)
		if _, err := ledger.Sign(w.keys["MGL"], c); !errors.Is(err, ledger.ErrMalformed) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestAnEntryOfAnotherFormatIsNotRead(t *testing.T) {
	entry := found(t, "MGL").entries[0]
	entry[0]++
	if _, err := ledger.DecodeEntry(entry); !errors.Is(err, ledger.ErrMalformed) {
		t.Error(err)
	}
}

func TestATruncatedCommandIsNotRead(t *testing.T) {
	w := found(t, "MGL")
	c := w.command("MGL", ledger.Command{Act: ledger.Tick, Subject: ledger.FederationSubject(), Body: &ledger.TickBody{}})
	c.Version = ledger.Version + 1 // its body is not read, so only the frame can be wrong
	whole := signWith(t, w.keys["MGL"], c).Bytes
	if _, err := ledger.DecodeCommand(whole[:len(whole)-4]); !errors.Is(err, ledger.ErrMalformed) {
		t.Error(err)
	}
}
