package handoff_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication/ledger"
)

func TestStaffAreToldOfStepsThatARecoveryLost(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl, srk, answered := offeredTransfer(t)
		var moved domain.HandoffID
		f := mgl.splits("GWA", func() {
			srk.takes(answered)
			moved, _ = mgl.moves(mgl.open("SRK"), srk)
			idle()
		})
		f.lost = nil
		f.back("MGL")
		mgl.wantText(mgl.get(answered).Trouble, "the last step of this handoff was lost")
		mgl.wantText(mgl.get(moved).Trouble, "does not know that this case has moved")
	})
}

func TestALostCommandWaitsForTheBudget(t *testing.T) {
	disk := store{&memory{rows: map[rowKey][]byte{}}, &life{}}
	if err := disk.Update(t.Context(), func(tx domain.Tx) error { return handoff.Rewind(tx, make([]ledger.Proposal, 1)) }); err != nil {
		t.Fatal(err)
	}
	answer := ledger.Result{Refused: ledger.OverBudget}
	propose := func(ledger.Proposal) (ledger.Result, error) { return answer, nil }
	if _, _, err := handoff.ReplayLost(t.Context(), disk, propose); !errors.Is(err, domain.Unavailable) {
		t.Errorf("over budget: %v", err)
	}
	answer = ledger.Result{}
	if taken, _, err := handoff.ReplayLost(t.Context(), disk, propose); taken != 1 {
		t.Errorf("later, %d commands are taken: %v", taken, err)
	}
}

func TestALostCommandWaitsOutASuspensionOnlyAtItsOwnBalai(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "offered")
		var offer ledger.Proposal
		s.view(func(v ledger.View) {
			events := v.Since(0, 100)
			offer.Signed = events[slices.IndexFunc(events, func(e ledger.Event) bool { return e.Act == ledger.Offer })].Signed
		})
		keeps := func(b *balai, why ledger.Reason) bool {
			disk := store{b.disk, &life{}}
			s.wantError(disk.Update(t.Context(), func(tx domain.Tx) error { return handoff.Rewind(tx, []ledger.Proposal{offer}) }), nil)
			answer := ledger.Result{Refused: why}
			propose := func(ledger.Proposal) (ledger.Result, error) { return answer, nil }
			_, _, refusal := handoff.ReplayLost(t.Context(), disk, propose)
			answer = ledger.Result{}
			taken, _, err := handoff.ReplayLost(t.Context(), disk, propose)
			s.wantError(err, nil)
			s.wantEqual("the first try asks for another", errors.Is(refusal, domain.Unavailable), taken == 1)
			return taken == 1
		}
		s.wantEqual("kept while its sender is suspended", keeps(s.srk, ledger.ActorSuspended), true)
		s.wantEqual("kept while its destination is suspended", keeps(s.mgl, ledger.PeerNotActive), true)
		s.wantEqual("kept by a third balai", keeps(s.gwa, ledger.PeerNotActive), false)
		s.wantEqual("kept after a final refusal", keeps(s.mgl, ledger.CaseMoved), false)
	})
}

func TestACaseThatIsNotHereCountsAsUnclosed(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "received")
		s.wantEqual("at its former balai", must(s.mgl.service.CountUnclosedCustodies()), 0)
		s.wantEqual("at its balai", must(s.srk.service.CountUnclosedCustodies()), 1)
		s.pass(ledger.Lease + time.Hour)
		s.reassign(s.handle, "GWA")
		s.wantEqual("at a balai without the file", must(s.gwa.service.CountUnclosedCustodies()), 1)
	})
}

func TestAnOvertakenPullDoesNotTurnTheCursorBack(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "offered")
		s.pass(time.Minute)
		s.srk.onceAt("pull.before", func() {
			s.pass(time.Minute)
			s.wantError(s.srk.service.Pull(t.Context()), nil)
		})
		s.wantText(s.srk.service.Pull(t.Context()), "the cursor moved")
		status := must(s.srk.service.Status())
		s.wantEqual("the cursor", status.Cursor, status.Head)
	})
}

func TestAnUndecidedCommandOfAConfidentialCaseLooksUnknown(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl := transferAt(t, "offered").mgl
		id := mgl.open("SRK")
		mgl.makeSecret(id)
		mgl.offer(letter("SRK", id))
		mgl.restore(mgl.backup())
		for _, row := range []string{mgl.outbox(handoff.Undecided)[0].ID, "unknown"} {
			by := withoutGrants(domain.Head)
			mgl.asIs().refuses(row, mgl.service.Decide(t.Context(), by, row, true), domain.NotFound, "no such command")
		}
	})
}

func TestAnOfferWithdrawnWhileItIsSignedDoesNotLeave(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl := transferAt(t, "offered").mgl
		h := mgl.offer(letter("SRK", mgl.open("SRK")))
		mgl.onceAt("outbox.before-store", func() { mgl.act(h, "withdraw", sentByMistake) })
		mgl.resume()
		mgl.wantEqual("the offer", mgl.get(h).Stage, "rejected")
	})
}

func TestAnOlderFileWaitsForTheNewerOne(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "received")
		var newer handoff.Record
		s.srk.editRecord(s.h, func(r *handoff.Record) {
			r.Packet = "fetching"
			newer = *r
		})
		newer.ID, newer.Epoch = unknownHandoff, newer.Epoch+2 // nobody serves it
		s.srk.putRow(table.Handoffs, domain.NodeOwner, string(newer.ID), newer)
		s.srk.resume()
		s.wantEqual("the older file", s.srk.get(s.h).Packet, "fetching")
	})
}

func TestARebuiltCaseOnOfferMustBeOfferedAgain(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "offered")
		saved := s.srk.backup()
		s.mgl.resume()
		s.srk.resume()
		s.srk.takes(s.h)
		s.srk.act(s.h, "receive", referral.StepInput{})
		onward := s.srk.offer(letter("GWA", s.srk.sees(s.h, "received").Case))
		idle()
		s.mgl.editRecord(s.h, func(r *handoff.Record) { r.Packed, r.Ready = nil, nil })
		s.srk.paused = true
		s.srk.restore(saved)
		s.srk.setOnline(false) // it follows the ledger, and cannot finish the restore yet
		s.wantText(s.srk.service.Pull(t.Context()), "waits for a leader")
		s.srk.editRecord(s.h, func(r *handoff.Record) { r.Packet = "lost" })
		s.srk.setOnline(true)
		s.srk.resume()
		s.wantText(s.srk.get(onward).Trouble, "cancel, and offer again")
	})
}

func TestARecoveryIsNotFinishedWhileACaseStillArrives(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "accepted")
		s.srk.editRecord(s.h, func(r *handoff.Record) { r.ID = unknownHandoff }) // a copy that the ledger does not know
		s.srk.write(handoff.BeginNewFederation)
		s.srk.configure = withFaultyCases
		s.srk.pauseAsRestored()
		s.wantError(s.srk.service.Pull(t.Context()), errDisk)
		s.wantEqual("still restoring", s.srk.service.Restoring(), true)
	})
}
