package member

import (
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
)

// TellHealth signs how this node is, and has gossip spread it.
func (rt *FederationRuntime) TellHealth(s health.Statement) error {
	gossip := rt.gossip.Load()
	if gossip == nil {
		return errors.New("gossip has not started")
	}
	s.ScoresVoters = true // without it, a leader of release 1.0 makes no exchange of voters
	body, err := json.Marshal(s)
	if err != nil {
		return fmt.Errorf("write the statement of health: %w", err)
	}
	return gossip.State(healthTopic, body)
}

// heardHealth is a member's statement of health, as it was read when it came.
type heardHealth struct {
	*health.Statement // nil: it cannot be read, and counts as not said
	version           uint64
	came              time.Time // for durations
}

// holds reports whether the statement still speaks for a node whose clock last showed signed. A node that went back to
// an earlier release cannot take its word back. One whose clock was set states that before its next beat comes.
func (h heardHealth) holds(signed time.Time) bool {
	const nextBeat = 15 * time.Minute
	return h.Statement != nil && (signed.IsZero() || time.Since(h.came) < nextBeat || domain.Left(signed, h.At).Abs() < health.StatementHolds)
}

// healthOfOthers returns what each member last signed about its health.
func (rt *FederationRuntime) healthOfOthers() map[string]heardHealth {
	gossip := rt.gossip.Load()
	if gossip == nil {
		return nil
	}
	var before map[string]heardHealth
	if last := rt.health.Load(); last != nil {
		before = *last
	}
	all := map[string]heardHealth{}
	for _, e := range gossip.Statements(healthTopic) {
		h, known := before[e.Owner]
		if !known || h.version != e.Version {
			h = heardHealth{version: e.Version, came: time.Now()}
			if s, err := health.ReadStatement(e.Body); err == nil {
				h.Statement = &s
			}
		}
		all[e.Owner] = h
	}
	rt.health.Store(&all)
	return all
}

// addCarrying adds who carries for this node, and for whom it carries.
func (rt *FederationRuntime) addCarrying(a *health.Address) {
	a.Closed, a.Relays, a.Declined = rt.closed(), balaiCodes(rt.endpoint.Relays()), balaiCodes(rt.endpoint.Declined())
	a.Reached = !rt.endpoint.Dialled().IsZero()
	if a.Closed {
		a.Reached = rt.endpoint.Relayed()
	}
	a.Carries = rt.way.isRelay()
	for _, l := range rt.endpoint.Loads() {
		a.Carried = append(a.Carried, health.Carried{Balai: domain.BalaiCode(l.ID), Line: l.Line, Bytes: l.Bytes, Spent: l.Spent})
	}
}

func balaiCodes(ids []string) (codes []domain.BalaiCode) {
	for _, id := range ids {
		codes = append(codes, domain.BalaiCode(id))
	}
	return codes
}
