package member

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"serasi/federation"
	"serasi/node/platform/loop"
)

// A rollCall finds out who is down while there is no leader to say so. Gossip alone takes minutes for that when many
// members fail together.
type rollCall struct {
	bell       chan struct{}            // rings every few seconds while there is no leader
	unanswered sync.Map                 // code -> time.Time of the last call that got no answer
	abstaining atomic.Pointer[[]string] // voters that answer, and give no vote
}

const (
	rollCallAfter   = 10 * time.Second // without a leader; most elections end sooner
	rollCallTimeout = 15 * time.Second
	rollCallHolds   = time.Minute // until a new leader has noticed the same
)

func (r *rollCall) misses(code string) bool {
	at, failed := r.unanswered.Load(code)
	return failed && time.Since(at.(time.Time)) < rollCallHolds
}

func (r *rollCall) abstains(code string) bool {
	codes := r.abstaining.Load()
	return codes != nil && slices.Contains(*codes, code)
}

// run asks each member once in each time without a leader. It asks a silent one again until gossip has given it up.
func (r *rollCall) run(c *FederationRuntime) {
	for {
		select {
		case <-c.done.Done():
			return
		case <-r.bell:
		}
		answered := map[string]bool{}
		for loop.Pause(c.done, rollCallAfter, nil) && c.ledger.LeaderID() == "" {
			if r.callAll(c, answered) == 0 {
				r.awaitLeader(c)
			}
		}
		r.abstaining.Store(nil)
	}
}

// callAll returns how many are silent. If this node hears nobody, their silence says nothing.
func (r *rollCall) callAll(c *FederationRuntime, answered map[string]bool) (silent int) {
	ctx, cancel := context.WithTimeout(c.done, rollCallTimeout)
	defer cancel()
	var called []federation.Peer
	hearsAny := len(answered) > 0
	for _, p := range c.peers() {
		isHeard := !p.LastHeard.IsZero() && p.Quiet < 2*rollCallAfter
		hearsAny = hearsAny || isHeard
		if isHeard {
			r.unanswered.Delete(p.ID)
		} else if p.State != federation.Away && !answered[p.ID] {
			called = append(called, p)
		}
	}
	failures := make([]error, len(called))
	var calling sync.WaitGroup
	for i, p := range called {
		calling.Go(func() { _, failures[i] = c.client.Ping(ctx, p.ID) })
	}
	calling.Wait()
	hearsAny = hearsAny || slices.Contains(failures, nil)
	for i, p := range called {
		switch {
		case failures[i] == nil:
			answered[p.ID] = true
			r.unanswered.Delete(p.ID)
		case hearsAny:
			r.unanswered.Store(p.ID, time.Now())
			silent++
		}
	}
	return silent
}

// awaitLeader returns when there is one, or the connection ends.
func (r *rollCall) awaitLeader(c *FederationRuntime) {
	for c.ledger.LeaderID() == "" {
		r.findAbstaining(c)
		if !loop.Pause(c.done, time.Minute, nil) {
			return
		}
	}
}

// findAbstaining asks the voters if enough of them are heard, and they still elect nobody.
func (r *rollCall) findAbstaining(c *FederationRuntime) {
	known := r.abstaining.Load()
	isExplained := missingVoters(c) != "" && (known == nil || len(*known) == 0)
	if isExplained {
		return
	}
	var codes []string
	for _, p := range c.ledger.Status().Peers {
		if !p.Voter {
			continue
		}
		ctx, cancel := context.WithTimeout(c.done, rollCallTimeout)
		at, err := c.client.Ping(ctx, string(p.Code))
		cancel()
		if err == nil && at.Abstains {
			codes = append(codes, string(p.Code))
		}
	}
	r.abstaining.Store(&codes)
}
