package replication_test

import (
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/nodetest/wait"
)

func TestASlowFollowerCatchesUpByASnapshot(t *testing.T) {
	t.Parallel()
	g, late := far(t)
	conf := &g.nodes[late].conf
	tooLong := conf.Timing.RPC * 3 / 2
	var installs atomic.Int64
	conf.Point = func(name string) error {
		if name == "snapshot.before-rename" {
			<-time.After(tooLong) // the slow machine
			installs.Add(1)
		}
		return nil
	}
	n := g.open(late)
	wait.For(t, "the first installation", func() bool { return installs.Load() > 0 })
	r := g.must(g.leader(), g.anchor(g.leader(), 100)) // no snapshot holds this
	wait.For(t, "the entry after the snapshot", func() bool { return n.Status().Event >= r.Event || len(n.fatal) > 0 })
	if len(n.fatal) > 0 {
		t.Fatalf("after %d installations: %v", installs.Load(), <-n.fatal)
	}
	g.settled(r.Event)
}
