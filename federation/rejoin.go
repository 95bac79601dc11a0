package federation

import (
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"serasi/federation/link"
)

const (
	// joinsAtOnce bounds how many members are dialled at the same time.
	joinsAtOnce = 4

	// crew is how many members look after one that is missing or has come back. What one
	// of them finds, gossip tells the rest.
	crew = 16
)

// crews is how many crews the members that are alive here make. Each node does that share of
// such work, so that a member is not dialled more often as the federation grows.
func (v *view) crews() int { return max(1, int(v.living.Load())/crew) }

// rejoin dials members that are not alive, for ever: when both sides of a cut
// have forgotten each other, nothing else brings them together again. A member
// that does not answer is tried less and less often.
func (g *Gossip) rejoin() {
	tries := retries{of: map[string]*retry{}}
	var members []link.Peer
	for pruned := time.Now(); ; {
		changed := g.conf.Endpoint.Registry().Changed()
		// A node sets its registry every second while it misses a member, and seldom to anything new.
		if now := g.conf.Endpoint.Registry().Peers(); !slices.EqualFunc(now, members, sameMember) || time.Since(pruned) >= g.timing.Rejoin {
			members, pruned = now, time.Now()
			g.view.prune()
			g.boards.prune()
			g.wire.prune()
		}
		if g.view.hasKeys() {
			g.joinDue(members, &tries)
		}
		select {
		case <-g.ctx.Done():
			return
		case <-changed:
		case <-time.After(jitter(g.timing.Rejoin)):
		}
	}
}

func sameMember(a, b link.Peer) bool { return a.ID == b.ID && a.Voter == b.Voter }

// retries are those of all missing members. Only rejoin touches them.
type retries struct {
	of    map[string]*retry
	since time.Time
	made  int // since then
}

// take allows a crew of tries in an interval. Where most are off, each try also troubles two relays.
func (r *retries) take(now time.Time, interval time.Duration) bool {
	if now.Sub(r.since) >= interval {
		r.since, r.made = now, 0
	}
	r.made++
	return r.made <= crew
}

// retry says when one member is tried again.
type retry struct {
	tried bool
	since time.Time     // the last try, or when it was first missed
	pause time.Duration // after that, for a single crew
	wait  time.Duration // the next pause, without jitter
}

// due reports whether the pause is over. A single crew makes its first try at once, and a
// member that has spoken to this node since is this node's to look after.
func (r *retry) due(now, heard time.Time, crews int) bool {
	if crews == 1 && !r.tried {
		return true
	}
	if heard.After(r.since) {
		crews = 1
	}
	return now.Sub(r.since) >= r.pause*time.Duration(crews)
}

func (g *Gossip) joinDue(members []link.Peer, tries *retries) {
	var wg sync.WaitGroup
	room := make(chan struct{}, joinsAtOnce)
	for _, i := range rand.Perm(len(members)) { // or all would begin with the same four
		m := &members[i]
		if m.ID == g.self || g.view.isAlive(m.ID) {
			delete(tries.of, m.ID)
			continue
		}
		r, now := tries.of[m.ID], time.Now()
		if r == nil {
			r = &retry{since: now, pause: rand.N(g.timing.RejoinMin), wait: g.timing.RejoinMin}
			tries.of[m.ID] = r
		}
		heard := g.view.heardAt(m.ID)
		if !heard.After(r.since) && (r.tried || heard.IsZero()) && g.leftToItself(m.ID) { // one that was here may be missed by mistake
			continue
		}
		if g.ctx.Err() != nil || !r.due(now, heard, g.view.crews()) || !tries.take(now, g.timing.RejoinMin) {
			continue
		}
		*r = retry{tried: true, since: now, pause: jitter(r.wait), wait: min(2*r.wait, g.timing.RejoinMax)}
		room <- struct{}{}
		wg.Go(func() {
			defer func() { <-room }()
			g.join(m.ID)
		})
	}
	wg.Wait()
}

// leftToItself reports whether a member that is away is better not dialled. Asking for a carried one costs up to ten handshakes
// among the relays, and it can only come back by dialling. In a small federation that does not count.
func (g *Gossip) leftToItself(id string) bool { return g.view.members.Load() > crew && g.Closed(id) }

// join exchanges all states with one member. Its incarnation is not known yet;
// the transport goes by the code alone.
func (g *Gossip) join(id string) {
	if _, err := g.list.Join([]string{nodeName(id, 0) + "/" + g.wire.placeholder()}); err != nil && g.ctx.Err() == nil {
		g.log.Debug("member is away", "member", id, "err", err)
	}
}

// jitter spreads what many nodes do at the same interval.
func jitter(d time.Duration) time.Duration {
	return d*3/4 + rand.N(d/2+1)
}
