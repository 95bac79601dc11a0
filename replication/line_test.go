package replication_test

import (
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/tests/nodetest/memnet"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication"
	"serasi/replication/ledger"
	"serasi/testdata/long"
)

// A member that was away has all that it missed soon after its poor line is back,
// which is cut again and again, and hardly anything goes over it twice.
func TestCatchUpOverAPoorLine(t *testing.T) {
	long.Test(t)
	t.Parallel()
	const threshold = 5
	for name, trims := range map[string]bool{"from the log": false, "from a snapshot": true} {
		virtual.Run(t, name, func(t *testing.T) {
			g := start(t, func(c *replication.Config) {
				if trims {
					c.SnapshotThreshold, c.TrailingLogs, c.WALSegment = threshold, 1, 8<<10
				}
			}, five[:3]...)
			lead, far := g.leader(), g.follower()
			for i := range uint64(200) { // the history that the far one has
				g.must(lead, g.anchor(lead, i+1))
			}
			g.settled(201)
			had := far.Status().Last
			g.close(far.conf.Self)
			need := 0
			for _, kib := range []int{1, 4, 1, 4, 1, 4, 1, 4, 1, 4, 64, 1, 4, 1, 4, 1, 4, 1, 4, 1, 4} { // one is more than a call has time for
				need += g.say(lead, kib<<10)
			}
			wait.For(t, "the last snapshot", func() bool { // with a newer one the payloads would come again
				s := lead.Status()
				return !trims || s.SnapshotIndex > had+2 && s.SnapshotIndex+threshold > s.Last
			})
			line := g.behind(far.conf.Self)
			g.open(far.conf.Self)
			line.join(uint64(need)/5, uint64(need)*9/10)
			if trims { // what came of a snapshot outlives a restart
				wait.For(t, "half of it", func() bool { return line.Carried() > uint64(need)/2 })
				g.mesh.set(string(far.conf.Self), true)
				g.close(far.conf.Self)
				g.open(far.conf.Self)
				line.join()
			}
			g.settled(222)
			if by := far.Status().SnapshotIndex > had; by != trims {
				t.Errorf("it caught up by snapshot: %v", by)
			}
			came, cuts := int(line.Carried()), line.cuts.Load()
			most := need * 3 / 2 // serasi bench has the figure
			if trims {
				most = need * 5 / 2 // if the leader makes a newer snapshot meanwhile, its sealed words come again
			}
			if came > most || cuts != 2 {
				t.Errorf("%d bytes went over the line for %d, and %d cuts", came, need, cuts)
			}
		})
	}
}

// say has the leader decide an offer with a sealed text of that size, and returns
// the bytes of it.
func (g *group) say(lead *node, size int) int {
	g.t.Helper()
	to := five[0] // not a follower: after an election that may be lead itself
	if to == lead.conf.Self {
		to = five[1]
	}
	p := g.fed.offer(g.t, lead.conf.Self, to, size)
	g.must(lead, p)
	return len(p.Encode())
}

// poor is the one line to a member.
type poor struct {
	g      *group
	to     ledger.NodeID
	before uint64 // bytes that it carried while it was good
	cuts   atomic.Int64
}

// behind gives a member that is closed the worst line between balai, of 32 kbit/s.
func (g *group) behind(to ledger.NodeID) *poor {
	p := &poor{g: g, to: to}
	p.each(func(other, far *memnet.Host) { other.Shape(far, 300*time.Millisecond, 4000) })
	p.before = p.Carried()
	g.mesh.set(string(to), true)
	return p
}

func (p *poor) each(do func(other, far *memnet.Host)) {
	for _, code := range five {
		do(p.g.mesh.network.Host(string(code)), p.g.mesh.network.Host(string(p.to)))
	}
}

func (p *poor) Carried() (bytes uint64) {
	p.each(func(other, far *memnet.Host) { bytes += other.Carried(far) })
	return bytes - p.before
}

// join connects the member, and cuts its line for a moment when it has carried so many bytes.
func (p *poor) join(cuts ...uint64) {
	p.g.mesh.set(string(p.to), false)
	stop, ended := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(ended)
		look := time.NewTicker(50 * time.Millisecond)
		defer look.Stop()
		for len(cuts) > 0 {
			select {
			case <-stop:
				return
			case <-look.C:
			}
			if p.Carried() > cuts[0] {
				p.each(func(other, far *memnet.Host) {
					other.Set(far, memnet.Down)
					other.Set(far, memnet.Up)
				})
				p.cuts.Add(1)
				cuts = cuts[1:]
			}
		}
	}()
	p.g.t.Cleanup(func() { close(stop); <-ended })
}
