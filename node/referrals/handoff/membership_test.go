package handoff_test

import (
	"sync/atomic"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication/ledger"
)

// withStanding restarts a balai, and returns the function by which it learns that it was revoked or has left.
func (b *balai) withStanding() (learn func(ledger.MemberStatus)) {
	var standing atomic.Uint32
	standing.Store(uint32(ledger.Active))
	b.configure = func(cfg *handoff.Config) {
		cfg.OwnStanding = func() ledger.MemberStatus { return ledger.MemberStatus(standing.Load()) }
	}
	b.resume()
	return func(s ledger.MemberStatus) {
		standing.Store(uint32(s))
		idle()
	}
}

func TestARevokedBalaiEndsOnlyTheOffersThatItNeverSawInTheLedger(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "offered")
		mgl := s.mgl
		learn := mgl.withStanding()
		waiting, withdrawn := mgl.open("SRK"), mgl.open("SRK")
		mgl.setOnline(false)
		mgl.offer(letter("SRK", waiting))
		takenBack := mgl.offer(letter("SRK", withdrawn))
		idle()
		mgl.act(takenBack, "withdraw", referral.StepInput{Reason: "salah kirim"})

		learn(ledger.Suspended)
		s.wantEqual("during a suspension", mgl.theCase(waiting).State, domain.OnOffer)
		learn(ledger.Revoked)
		s.wantEqual("the case whose offer waited", mgl.theCase(waiting).State, domain.Open)
		s.wantEqual("the case whose withdrawal waited", mgl.theCase(withdrawn).State, domain.Open)
		s.wantEqual("the case whose offer is in the ledger", mgl.theCase(s.here).State, domain.OnOffer)
		s.wantEqual("commands that wait", len(mgl.outbox(handoff.Pending)), 0)
		mgl.note(waiting, "life goes on")
		mgl.asIs().refuses("a new offer", mgl.tryOffer(letter("SRK", waiting)), domain.Conflict, "no member")
	})
}

func TestABalaiThatHasLeftEditsNoCaseThatTheLedgerKnows(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "received")
		own := s.srk.open()
		s.srk.withStanding()(ledger.Left)
		s.wantError(s.srk.service.Editable(s.srk.theCase(s.there)), domain.Frozen)
		s.wantError(s.srk.service.Editable(s.srk.theCase(own)), nil)
	})
}
