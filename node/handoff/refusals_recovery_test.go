package handoff_test

import (
	"errors"
	"testing"
	"time"

	"serasi/node/casework"
	"serasi/node/handoff"
	"serasi/node/nodetest/wait"
	"serasi/replication/ledger"
)

func TestStaffAreToldOfStepsThatARecoveryLost(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl, srk, answered := offeredTransfer(t)
		var moved casework.HandoffID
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
	if err := disk.Update(t.Context(), func(tx casework.Tx) error { return handoff.Rewind(tx, make([]ledger.Proposal, 1)) }); err != nil {
		t.Fatal(err)
	}
	answer := ledger.Result{Refused: ledger.OverBudget}
	propose := func(ledger.Proposal) (ledger.Result, error) { return answer, nil }
	if _, _, err := handoff.ReplayLost(t.Context(), disk, propose); !errors.Is(err, casework.Unavailable) {
		t.Errorf("over budget: %v", err)
	}
	answer = ledger.Result{}
	if taken, _, err := handoff.ReplayLost(t.Context(), disk, propose); taken != 1 {
		t.Errorf("later, %d commands are taken: %v", taken, err)
	}
}

func TestAnOvertakenPullDoesNotTurnTheCursorBack(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "offered")
		s.pass(time.Minute)
		s.srk.onceAt("pull.before", func() {
			s.pass(time.Minute)
			s.wantError(s.srk.desk.Pull(t.Context()), nil)
		})
		s.wantText(s.srk.desk.Pull(t.Context()), "the cursor moved")
		status := must(s.srk.desk.Status())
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
			mgl.asIs().refuses(row, mgl.desk.Decide(t.Context(), withoutGrants(casework.Head), row, true), casework.NotFound, "no such command")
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
