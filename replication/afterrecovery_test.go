package replication_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication"
	"serasi/replication/ledger"
	"serasi/replication/participation"
)

func allowRejoin(c *replication.Config) {
	c.MayRejoin = func(context.Context) bool { return true }
}

// recoverAlone stops all nodes, recovers at one, and starts only that one.
func (g *group) recoverAlone(code ledger.NodeID) *node {
	g.t.Helper()
	for _, n := range g.running() {
		g.close(n.conf.Self)
	}
	g.recover(code)
	lead := g.open(code)
	wait.For(g.t, "the survivor to lead alone", func() bool { return lead.Status().Role == replication.Leader })
	return lead
}

// asksToRejoin waits until a node has heard of the recovery, and then for ten minutes.
func (g *group) asksToRejoin(n *node) bool {
	g.t.Helper()
	wait.For(g.t, "the node to hear of the recovery", func() bool { return n.Status().Reason == participation.Superseded })
	select {
	case err := <-n.fatal:
		if !errors.Is(err, replication.ErrRejoin) {
			g.t.Fatalf("%s ends with %v", n.conf.Self, err)
		}
		return true
	case <-time.After(10 * time.Minute):
		return false
	}
}

func TestAMemberRejoinsAfterARecoveryIfItLosesNothing(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		g := start(t, allowRejoin, five...)
		g.close("EEE")
		for count := range uint64(30) {
			g.must(g.nodes["AAA"], g.anchor(g.nodes["AAA"], count+1))
		}
		g.settled(31)
		g.close("AAA")
		g.close("BBB")
		g.open("EEE")
		g.must(g.nodes["CCC"], g.anchor(g.nodes["CCC"], 1))
		g.settled(32)
		g.recoverAlone("AAA")
		if !g.asksToRejoin(g.open("BBB")) {
			t.Error("a member with the survivor's events waits for its admin")
		}
		if g.asksToRejoin(g.open("CCC")) {
			t.Error("a member with a later event rejoins by itself")
		}
	})
}

func TestAMemberThatWasOffRejoinsAfterARecovery(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		g := start(t, allowRejoin, "AAA", "BBB", "CCC")
		g.close("CCC")
		for count := range uint64(30) {
			g.must(g.nodes["AAA"], g.anchor(g.nodes["AAA"], count+1))
		}
		g.settled(31)
		g.recoverAlone("AAA")
		g.mesh.mu.Lock()
		g.mesh.shows["AAA"] = func(from uint64, signed int) []byte { // an answer holds only so much
			b, _ := g.nodes["AAA"].Evidence(from, min(signed, 7))
			return b
		}
		g.mesh.mu.Unlock()
		if !g.asksToRejoin(g.open("CCC")) {
			t.Error("it waits for its admin")
		}
	})
}

// The survivor led while it was cut off. Its entries that no majority had stored count after the recovery, and take the
// numbers of an event that the others have committed.
func TestAMemberWithAnotherEventBeforeTheRecoveryWaitsForItsAdmin(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		g := start(t, allowRejoin, "AAA", "BBB", "CCC")
		survivor := g.leader()
		g.mesh.set(string(survivor.conf.Self), true)
		for _, n := range g.running() {
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			_, _ = survivor.Propose(ctx, g.anchor(n, 1)) // it stays in the log, undecided
			cancel()
		}
		var other *node
		wait.For(t, "another leader", func() bool { other = g.leader(); return other != survivor })
		g.must(other, g.anchor(other, 2))
		wait.For(t, "its event on the disk", func() bool { return other.Status().Event == 2 })
		g.mesh.set(string(other.conf.Self), true)
		for _, n := range g.running() {
			g.close(n.conf.Self)
		}
		g.mesh.set(string(other.conf.Self), false)
		g.mesh.set(string(survivor.conf.Self), false)
		if has := g.remains(survivor.conf.Self); has.Event < 2 {
			t.Fatalf("the survivor has only %d events, so their number alone tells the histories apart", has.Event)
		}
		g.recoverAlone(survivor.conf.Self)
		if g.asksToRejoin(g.open(other.conf.Self)) {
			t.Error("it gives its event up by itself")
		}
	})
}

func TestADoubtfulFolderDoesNotRejoinAfterARecovery(t *testing.T) {
	virtual.Run(t, "a copy", func(t *testing.T) {
		g := start(t, allowRejoin, "AAA", "BBB", "CCC")
		g.recoverAlone("AAA")
		g.nodes["BBB"].conf.Copied = true
		if g.asksToRejoin(g.open("BBB")) {
			t.Error("it rejoins by itself")
		}
	})
	virtual.Run(t, "the balai has returned elsewhere", func(t *testing.T) {
		g := start(t, allowRejoin, "AAA", "BBB", "CCC")
		lead := g.recoverAlone("AAA")
		keys, subject := founding("BBB"), ledger.MemberSubject("BBB")
		body := &ledger.RenewBody{Raft: raftID("BBB", 2), TLS: keys.TLS, Seal: append([]byte{99}, keys.Seal[1:]...), Addr: keys.Addr}
		renewal := ledger.Command{Act: ledger.Renew, Subject: subject, Prev: g.head(lead, ledger.Renew, subject), Body: body}
		g.must(lead, ledger.Proposal{Signed: g.fed.sign(t, "BBB", renewal)})
		g.settled(3)
		if g.asksToRejoin(g.open("BBB")) {
			t.Error("the old machine rejoins by itself")
		}
	})
	virtual.Run(t, "its node objects", func(t *testing.T) {
		var isAllowed atomic.Bool
		g := start(t, func(c *replication.Config) {
			c.MayRejoin = func(context.Context) bool { return isAllowed.Load() }
		}, "AAA", "BBB", "CCC")
		g.recoverAlone("AAA")
		n := g.open("BBB")
		if g.asksToRejoin(n) {
			t.Fatal("it rejoins all the same")
		}
		isAllowed.Store(true)
		if !g.asksToRejoin(n) {
			t.Error("it does not ask again")
		}
	})
}
