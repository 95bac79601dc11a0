package member

import (
	"context"
	"sync"
	"time"

	"serasi/federation"
	"serasi/node/domain"
)

// A toldPosition is the last event that a member said it has, and when it said so by this node's clock.
type toldPosition struct {
	event uint64
	at    time.Time
}

// lastAnswer is zero if the member has answered no call for its position.
func (rt *FederationRuntime) lastAnswer(code string) toldPosition {
	stored, _ := rt.positions.Load(code)
	answer, _ := stored.(toldPosition)
	return answer
}

// positionOf returns the later of a member's last answer and its gossip. Gossip repeats a position for some time after
// it was read, so an answer also counts against gossip that was signed a little later.
func (rt *FederationRuntime) positionOf(p federation.Peer) toldPosition {
	const repeatedFor = 5 * time.Minute
	gossiped, answer := toldPosition{event: p.Position.Event}, rt.lastAnswer(p.ID)
	if !p.Signed.IsZero() {
		gossiped.at = p.Signed.Add(-p.Clock)
	}
	isOutdated := domain.Since(gossiped.at, answer.at) > repeatedFor || gossiped.event > answer.event && gossiped.at.After(answer.at)
	if answer.at.IsZero() || isOutdated {
		return gossiped
	}
	return answer
}

// refreshPeers asks the others for their version and position while somebody lists the members. Whoever upgrades one
// balai after another cannot wait a day for the version, and old gossip would show a lag that does not exist.
func (rt *FederationRuntime) refreshPeers(ctx context.Context) {
	head := rt.ledger.Status().Event
	var all sync.WaitGroup
	for _, p := range rt.peers() {
		if p.State == federation.Connected && rt.isDueToBeAsked(p, head) {
			rt.asked.Store(p.ID, rt.clock())
			all.Go(func() { rt.askVersion(ctx, p.ID, 2*time.Second) })
		}
	}
	all.Wait()
}

// isDueToBeAsked allows one call a minute, and one a second to a member that answers and seems to lag.
func (rt *FederationRuntime) isDueToBeAsked(p federation.Peer, head uint64) bool {
	stored, _ := rt.asked.Load(p.ID)
	asked, _ := stored.(time.Time)
	pause := time.Minute
	hasAnswered := !rt.lastAnswer(p.ID).at.Before(asked)
	if hasAnswered && rt.positionOf(p).event < head {
		pause = time.Second
	}
	return domain.Elapsed(rt.clock(), asked) >= pause
}
