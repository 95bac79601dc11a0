package member

import (
	"context"

	"serasi/federation"
	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/replication"
	"serasi/replication/ledger"
)

// planOf goes by the statements as the monitor last read them, so it never waits.
func (rt *FederationRuntime) planOf(code ledger.NodeID) health.ServerPlan {
	if code == rt.id.Code {
		return rt.deps.ServerPlan()
	}
	all := rt.health.Load()
	if all == nil || (*all)[string(code)].Statement == nil {
		return health.ServerPlan{}
	}
	return (*all)[string(code)].Plan
}

func (rt *FederationRuntime) hoursOf(code ledger.NodeID) (partTime, mayBeOff bool) {
	plan := rt.planOf(code)
	return plan.IsPartTime(), plan.MayBeOff(rt.clock())
}

func (rt *FederationRuntime) weekOf(code ledger.NodeID) replication.Week {
	return rt.planOf(code).WeeklyOff()
}

// Presence says how far a member can be counted on.
func (m *Member) Presence(code domain.BalaiCode) (p health.Presence) {
	if c := m.Connection(); c != nil {
		p.PartTime, p.MayBeOff = c.hoursOf(ledger.NodeID(code))
		p.Alive = c.gossip.Load().IsAlive(string(code))
		p.Island = c.voting.islands()[code]
	}
	return p
}

// TellShutdown states s as the last statement of a node that stops cleanly. A leader also hands over to another voter.
func (rt *FederationRuntime) TellShutdown(ctx context.Context, s health.Statement) error {
	handover := rt.ledger.BeginHandover()
	s.Shutdown = &health.Shutdown{Successor: domain.BalaiCode(handover.To), Term: handover.Term}
	if err := rt.TellHealth(s); err != nil {
		return err
	}
	if rt.gossip.Load().Flush(ctx) && handover.To != "" {
		rt.ledger.AwaitHandover(ctx, handover)
	}
	return nil
}

// followHandover passes a stopping leader's request on to the ledger. It takes and returns the version of the
// statement that it last read.
func (rt *FederationRuntime) followHandover(gossip *federation.Gossip, read uint64) uint64 {
	leader := rt.ledger.LeaderID()
	e, known := gossip.StatementOf(healthTopic, string(leader))
	if !known || e.Version == read {
		return read
	}
	if s, err := health.ReadStatement(e.Body); err == nil && s.Shutdown != nil {
		rt.ledger.FollowHandover(rt.done, replication.Handover{From: leader, To: ledger.NodeID(s.Shutdown.Successor), Term: s.Shutdown.Term})
	}
	return e.Version
}
