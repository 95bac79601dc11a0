package replication_test

import (
	"testing"
	"time"

	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication"
)

// A quiet leader spares the lines to members without a vote, and they miss
// nothing by it.
func TestWhoHasNoVoteIsSpared(t *testing.T) { virtual.Test(t, testWhoHasNoVoteIsSpared) }

func testWhoHasNoVoteIsSpared(t *testing.T) {
	g := start(t, func(c *replication.Config) {
		c.Timing.PromoteAfter = time.Hour
	}, "AAA", "BBB", "CCC")
	leader, voter := g.leader(), g.follower()
	late := g.join(leader, "DDD")
	current := func() bool {
		want, is := leader.Status(), late.Status()
		return is.Commit == want.Commit && is.Event == want.Event && is.Leader == leader.conf.Self
	}
	wait.For(t, "the newcomer", current)

	calls := func(to *node) int { return g.mesh.calls(leader.conf.Self, to.conf.Self) }
	before, spared := calls(voter), calls(late)
	wait.For(t, "the voter to be called", func() bool { return calls(voter) >= before+60 })
	if n := calls(late) - spared; n > 30 {
		t.Errorf("the newcomer was called %d times, a voter %d times", n, calls(voter)-before)
	}
	if late.Status().Leader == "" {
		t.Error("the newcomer believes that nobody leads")
	}

	g.must(leader, g.anchor(leader, 1))
	wait.For(t, "the news", current)

	// A node that restarts knows of no commit until it is told again.
	g.close("DDD")
	late = g.open("DDD")
	wait.For(t, "the newcomer after its return", current)
	g.settled(leader.Status().Event)
}
