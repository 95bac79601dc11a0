package health

import (
	"slices"
	"time"

	"serasi/node/domain"
)

// Gossip hears a server again some seconds before the leader reaches it, and before its next statement of health arrives.
// What is left over from an outage in those seconds belongs to the outage, and is no second fault.

// settleTime is how long the leader and the statements may take to catch up with the end of an outage.
func (f Facts) settleTime() time.Duration { return 2 * f.SilenceLimit() }

// A comeback is the end of a member's silence.
type comeback struct {
	at          time.Time
	hasFollowed bool // it has followed the ledger since
}

// The findings that a member makes of itself only because it was cut off, and those that all make without a majority.
var (
	ofBeingCutOff = slices.Concat(isolatingFaults, ofNoMajority, []string{"address.lost", "ledger.behind"})
	ofNoMajority  = []string{"quorum.lost", "quorum.thin", "group.leaderless"}
)

// noteComebacks sets Returned in the peers of f, and drops what they still state about an outage that has just ended.
func (w *Watcher) noteComebacks(f Facts) {
	if f.Group.Leader == "" {
		w.leaderless = f.Now
	}
	// This includes the election that follows the voters' return, when this node no longer finds the majority lost.
	wasLeaderless := domain.Elapsed(f.Now, w.leaderless) < f.settleTime()
	comebacks := map[domain.BalaiCode]comeback{}
	for i, p := range f.Peers {
		comebacks[p.Code] = w.comebackOf(f, p)
		isNew := p.listenedTo(f) > 0 && p.listenedTo(f) < f.settleTime()
		f.Peers[i].Returned = isNew || domain.Elapsed(f.Now, comebacks[p.Code].at) < f.settleTime()
		switch {
		case f.Peers[i].Returned:
			f.Peers[i].Said = p.Said.without(ofBeingCutOff)
		case wasLeaderless:
			f.Peers[i].Said = p.Said.without(ofNoMajority)
		}
	}
	w.comebacks = comebacks
}

// comebackOf counts no second comeback of a member that has not followed the ledger since the first. One that the leader
// cannot reach is heard now and then, and would otherwise seem well each time.
func (w *Watcher) comebackOf(f Facts, p Peer) comeback {
	back := w.comebacks[p.Code]
	if p.Silent(f) {
		return back
	}
	before, _ := w.last.Of(p.Code)
	mayComeBack := back.at.IsZero() || back.hasFollowed
	if before.Silent && mayComeBack {
		back = comeback{at: f.Now}
	}
	back.hasFollowed = back.hasFollowed || !p.Astray(f)
	return back
}

// without returns a copy of s that lacks the findings with these codes. It is nil if s is.
func (s *Statement) without(codes []string) *Statement {
	if s == nil {
		return nil
	}
	isDropped := func(x StatedFinding) bool { return slices.Contains(codes, x.Code) }
	kept := *s
	kept.Grave = slices.DeleteFunc(slices.Clone(s.Grave), isDropped)
	kept.Mild = slices.DeleteFunc(slices.Clone(s.Mild), isDropped)
	return &kept
}

// failsToFollow reports whether p does not follow the ledger, although it has had the time to catch up.
func (p Peer) failsToFollow(f Facts) bool { return p.Astray(f) && !p.Returned }
