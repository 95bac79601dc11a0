package handoff_test

import (
	"testing"
	"time"

	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication/ledger"
)

// neverRetry restarts a node with a backoff that no test waits for.
func (b *balai) neverRetry() {
	b.waits = 1000 * time.Hour
	b.restart()
}

func (b *balai) awaitQueued(why string) {
	b.world.t.Helper()
	b.world.until("a command that waits because "+why, func() bool {
		rows := b.outbox(handoff.Pending)
		return len(rows) == 1 && rows[0].Waits == why
	})
}

func TestAnArrivalIsSentAsSoonAsItsFileIsHere(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 91, "MGL", "SRK", "GWA")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		srk.neverRetry()
		h := mgl.offer(letter("SRK", mgl.open("SRK")))
		srk.sees(h, "offered")
		mgl.setOnline(false)
		srk.act(h, "accept", referral.StepInput{})
		srk.sees(h, "accepted")
		srk.act(h, "receive", referral.StepInput{})
		srk.awaitQueued("the file is still on its way here")
		idle()
		w.wantEqual("tries of a command that was never sent", srk.outbox(handoff.Pending)[0].Tries, 0)

		mgl.setOnline(true)
		mgl.sees(h, "accepted")
		srk.service.Reached("MGL")
		srk.sees(h, "received")

		// SRK may have asked for the addenda before MGL knew of the arrival, and here it never retries by itself.
		mgl.sees(h, "received")
		srk.service.Reached("MGL")
		w.settled()
	})
}

func TestAStepIsSentAsSoonAsASuspensionEnds(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 92, "MGL", "SRK", "GWA")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		mgl.neverRetry()
		id := mgl.open("SRK")
		mgl.setOnline(false)
		h := mgl.offer(letter("SRK", id))
		w.decide(ledger.Suspend, "SRK")
		mgl.setOnline(true)
		mgl.awaitQueued("the other balai is not an active member now")

		w.pass(73 * time.Hour)
		srk.sees(h, "offered")
		w.settled()
	})
}

func TestDownloadIsRetriedSoonIfAReturningPeerWasNotReady(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 93, "MGL", "SRK", "GWA")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		srk.configure = func(cfg *handoff.Config) { cfg.MaxBackoff = 0 } // as shipped
		srk.restart()
		h := mgl.offer(letter("SRK", mgl.open("SRK")))
		srk.sees(h, "offered")
		mgl.setOnline(false)
		srk.act(h, "accept", referral.StepInput{})
		<-time.After(5 * time.Minute)

		srk.service.Reached("MGL")
		idle()
		mgl.setOnline(true)
		<-time.After(10 * time.Second)
		w.wantEqual("the file", srk.get(h).Packet, "here")
	})
}
