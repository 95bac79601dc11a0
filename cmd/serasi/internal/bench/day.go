package bench

import (
	"context"
	"fmt"
	"time"

	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/demo"
)

// statementsADay is how many a member is taken to make: eight of health and two as a backup peer. A quiet one makes half as many.
const statementsADay = 10

// The kinds of member, as the figures call them.
const (
	kindLeader  = "the leader"
	kindVoter   = "a voter"
	kindRelay   = "a carrier"
	kindDirect  = "a direct member"
	kindCarried = "a carried member"
)

// kindOf says what a member is for the others.
func (s fleetCounters) kindOf(n *demo.Node) string {
	switch {
	case s.roles[n.Code] == "leader":
		return kindLeader
	case s.roles[n.Code] == "follower":
		return kindVoter
	case n.Closed:
		return kindCarried
	case s.passes[n.Code]:
		return kindRelay
	}
	return kindDirect
}

// A stretch is what was counted before and after something.
type stretch struct{ before, after fleetCounters }

func (s stretch) took() time.Duration { return s.after.at.Sub(s.before.at) }

// sentBy is what some members sent meanwhile, in all protocols, as the mean of one.
func (s stretch) sentBy(members []*demo.Node) (bytes float64) {
	for proto, by := range s.after.sent {
		for _, n := range members {
			bytes += by[n.Code] - s.before.sent[proto][n.Code]
		}
	}
	return bytes / float64(len(members))
}

// counted runs do between two counts, and waits a moment for the rumours that follow it.
func (f *Fleet) counted(ctx context.Context, do func(context.Context) error) (s stretch, took time.Duration, err error) {
	if s.before, err = f.readCounters(ctx); err != nil {
		return s, 0, err
	}
	began := time.Now()
	if err := do(ctx); err != nil {
		return s, 0, err
	}
	took = time.Since(began)
	if err := poll.Pause(ctx, min(took, 10*time.Second)); err != nil {
		return s, 0, err
	}
	s.after, err = f.readCounters(ctx)
	return s, took, err
}

// dayOfEachKind reckons what a member sends in a day: idle as it was, with the statements of a day and a thirtieth of
// the months. It takes means, for much comes so seldom that the median member has not met it.
func (f *Fleet) dayOfEachKind(idle, stating, signing stretch) (out []finding) {
	kinds := map[string][]*demo.Node{}
	for _, n := range f.State.Nodes {
		kind := idle.after.kindOf(n)
		kinds[kind] = append(kinds[kind], n)
	}
	for _, kind := range []string{kindLeader, kindVoter, kindRelay, kindDirect, kindCarried} {
		members := kinds[kind]
		if len(members) == 0 {
			continue
		}
		rate := idle.sentBy(members) / idle.took().Seconds()
		beyondIdle := func(s stretch) float64 { return max(0, s.sentBy(members)-rate*s.took().Seconds()) / 1e6 }
		quiet, statements, months := rate*86400/1e6, statementsADay*beyondIdle(stating), beyondIdle(signing)/30
		note := fmt.Sprintf("mean of %d: idle %.1f, %d statements of each member %.1f, months %.2f", len(members), quiet, statementsADay, statements, months)
		out = append(out, finding{"sent a day by " + kind, quiet + statements + months, "MB", note})
	}
	return out
}
