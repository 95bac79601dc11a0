package health

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"serasi/node/domain"
)

// This file is the one place that says when a balai does not answer. Lamps, checks,
// metrics and the count of reachable voters all ask here, so that they say the same
// at the same time.

// SilenceLimit is how long a member may say nothing once the leader misses it or gossip has given it up.
// It is several heartbeats, so every node reports a server that is off within a minute, but not a short break.
func (f Facts) SilenceLimit() time.Duration {
	switch {
	case f.Silence > 0:
		return f.Silence
	case f.Local:
		return 10 * time.Second
	}
	return 35 * time.Second
}

// heard is how long ago p was last heard at first hand, and how; negative if
// never.
func (p Peer) heard() (age time.Duration, way string) {
	switch {
	case p.Ledger >= 0 && (p.Gossip < 0 || p.Ledger <= p.Gossip):
		return p.Ledger, "ledger"
	case p.Gossip >= 0:
		return p.Gossip, "gossip"
	}
	return -1, ""
}

// listenedTo is for how long this node could have heard p, or 0 if that is long enough. A new member is not
// expected to speak before its admission.
func (p Peer) listenedTo(f Facts) time.Duration { return cmp.Or(p.Listed, f.Up) }

// quiet is for how long nothing came from p at first hand.
func (p Peer) quiet(f Facts) time.Duration {
	age, _ := p.heard()
	switch {
	case age >= 0:
		return age
	case p.listenedTo(f) > 0:
		return p.listenedTo(f)
	}
	return math.MaxInt64
}

// off reports whether nobody reaches p: neither this node nor, as far as it knows, another. Its own silence is
// not enough, because in a large federation a member speaks to each other one only every few minutes.
func (p Peer) off(f Facts) bool {
	return p.quiet(f) > f.SilenceLimit() && (p.isMissed(f) || !p.Alive)
}

// isMissed reports whether the leader, which calls every member every few seconds, gets no answer from p.
func (p Peer) isMissed(f Facts) bool {
	if f.leads() && p.Astray(f) {
		return p.Missed > 0 || p.Unreached > 0
	}
	return p.Missed > 0
}

// Silent reports whether p is off, or this node hears nobody at all. Somebody always speaks within seconds.
func (p Peer) Silent(f Facts) bool {
	isHeard := func(other Peer) bool { return other.quiet(f) <= f.SilenceLimit() }
	return p.off(f) || !isHeard(p) && !slices.ContainsFunc(f.Peers, isHeard)
}

// isUnseen reports whether nothing has come from p since this node started. It is not Silent yet in the first seconds.
func (p Peer) isUnseen() bool {
	age, _ := p.heard()
	return age < 0 && !p.Alive
}

func (f Facts) leads() bool { return f.Group != nil && f.Group.Leader == f.Balai && f.Balai != "" }

// Astray reports whether p does not follow the ledger, however well it is heard. Only the
// leader can know, so all others go by its statement.
func (p Peer) Astray(f Facts) bool {
	if f.leads() {
		return p.Straying > f.SilenceLimit()
	}
	return f.foundAstray(p.Code)
}

// foundAstray reports whether another node leads, and has said so of a balai in this term.
func (f Facts) foundAstray(code domain.BalaiCode) bool {
	return f.Group != nil && slices.ContainsFunc(f.Peers, func(p Peer) bool {
		return p.Code == f.Group.Leader && p.Said != nil && p.Said.Term == f.Group.Term && slices.Contains(p.Said.Astray, code)
	})
}

func astrayEvidence(f Facts) string {
	return fmt.Sprintf("%s, which leads, has got nothing through to it for more than %s", f.Group.Leader, span(f.SilenceLimit()))
}

// Lately is how long a failed dial counts if no other follows it.
func (f Facts) Lately() time.Duration { return f.SilenceLimit() * 3 / 2 }

func (p Peer) unreached(f Facts) bool { return p.Unreached > f.SilenceLimit() }

// well reports whether p follows the ledger, can be reached and finds nothing grave with
// itself. To have heard of it is not enough.
func (p Peer) well(f Facts) bool {
	age, _ := p.heard()
	return age >= 0 && !p.Silent(f) && !p.Degraded && !p.Astray(f) && !p.unreached(f) && !p.ill(f)
}

// MayBeCalled reports whether a finding may tell people to telephone p, so that its number is needed.
func (p Peer) MayBeCalled(f Facts) bool {
	if p.failsDials(f) {
		return true
	}
	return !p.well(f) || len(p.grave(f)) > 0 || p.Leads && f.Group.Unanswered || f.Work != nil && f.Work.Messages[p.Code] > 0
}

// evidence says how it is known that p is silent.
func (p Peer) evidence() string {
	age, way := p.heard()
	switch {
	case p.Missed > 0 && (age < 0 || p.Missed < age):
		return fmt.Sprintf("%s, which calls all members, last heard it %s ago", p.MissedBy, span(p.Missed))
	case age < 0:
		return "never heard since this node started"
	}
	return fmt.Sprintf("last heard %s ago, by %s", span(age), way)
}

// contacts says how each other balai is, as far as this node knows.
func contacts(f Facts) []Contact {
	out := []Contact{}
	for _, p := range f.Peers {
		_, way := p.heard()
		c := Contact{
			Balai:     p.Code,
			Voter:     p.Voter,
			Leads:     p.Leads,
			By:        f.Balai,
			Way:       way,
			RoundTrip: p.RoundTrip.Seconds(),
			Clock:     p.Clock.Seconds(),
			Event:     p.Event,
			Match:     p.Match,
			Degraded:  p.Degraded,
			Address:   p.Address,
			Version:   p.Version,
			Lamp:      Unsure,
			Heard:     p.lastHeard(f),
			WayIn:     p.wayIn(),
			Astray:    p.Astray(f),
		}
		if !p.Silent(f) && p.Said != nil {
			c.Said = new(*p.Said)
			c.Said.Admins = nil
		}
		switch {
		case p.off(f):
			c.Lamp = CutOff
		case p.well(f):
			c.Lamp = Healthy
		}
		out = append(out, c)
	}
	return out
}

// lastHeard is when p was last heard, by this node or by the leader; zero
// if nobody knows.
func (p Peer) lastHeard(f Facts) (t time.Time) {
	if !p.Lost.IsZero() { // a node that has restarted since would name its own start
		return p.Lost
	}
	age, _ := p.heard()
	if p.Missed > 0 && (age < 0 || p.Missed < age) {
		age = p.Missed
	}
	if age >= 0 {
		t = f.Now.Add(-age)
	}
	return t
}

// silentOnes are the peers that people should telephone about: those who vote, or
// one of any kind.
func silentOnes(f Facts, about domain.BalaiCode) (out []Silent) {
	for _, p := range f.Peers {
		if p.Code == about || about == "" && p.Voter && p.Silent(f) {
			out = append(out, Silent{Balai: p.Code, Heard: p.lastHeard(f), Phone: p.Phone})
		}
	}
	slices.SortFunc(out, func(a, b Silent) int { return cmp.Compare(a.Balai, b.Balai) })
	return out
}
