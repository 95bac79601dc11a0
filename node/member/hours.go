package member

import (
	"context"
	"sync/atomic"
	"time"

	"serasi/federation"
	"serasi/node/casework"
	"serasi/node/health"
	"serasi/replication"
	"serasi/replication/ledger"
)

// planOf goes by the statements as the monitor last read them, so it never waits.
func (c *Connection) planOf(code ledger.NodeID) health.ServerPlan {
	if code == c.id.Code {
		return c.rooms.Plan()
	}
	all := c.health.Load()
	if all == nil || (*all)[string(code)].Statement == nil {
		return health.ServerPlan{}
	}
	return (*all)[string(code)].Plan
}

func (c *Connection) hoursOf(code ledger.NodeID) (partTime, mayBeOff bool) {
	plan := c.planOf(code)
	return plan.IsPartTime(), plan.MayBeOff(c.clock())
}

func (c *Connection) weekOf(code ledger.NodeID) replication.Week { return c.planOf(code).WeeklyOff() }

// sites counts a member whose statement is unknown as an older release, so that nothing is decided on a guess.
func (c *Connection) sites() map[ledger.NodeID]replication.Site {
	var statements map[string]heardHealth
	if last := c.health.Load(); last != nil {
		statements = *last
	}
	all := map[ledger.NodeID]replication.Site{c.id.Code: {IsRelay: c.isRelay(), Island: c.islands.of(c.id.Balai())}}
	for _, p := range c.peers() {
		said := statements[p.ID]
		all[ledger.NodeID(p.ID)] = replication.Site{
			IsRelay: p.Carries,
			Island:  c.islands.of(casework.BalaiCode(p.ID)),
			IsOlder: !said.holds(p.Signed) || !said.ScoresVoters,
		}
	}
	return all
}

func (c *Connection) isRelay() bool { return !c.closed() && c.way.offer.Load().Lines }

// knownIslands spares the leader the directory, which is in the store and may block.
type knownIslands struct{ last atomic.Pointer[islandsRead] }

type islandsRead struct {
	at  time.Time
	all map[casework.BalaiCode]string
}

func (k *knownIslands) of(code casework.BalaiCode) string {
	if last := k.last.Load(); last != nil {
		return last.all[code]
	}
	return ""
}

// refreshIslands reads the directory at most once a minute, because it decodes every profile.
func (c *Connection) refreshIslands() {
	now := c.clock()
	if last := c.islands.last.Load(); last != nil && casework.Left(now, last.at).Abs() < time.Minute {
		return
	}
	all, err := c.rooms.Directory.Islands()
	if err != nil {
		c.log.Debug("the islands cannot be read", "err", err)
		return
	}
	c.islands.last.Store(&islandsRead{now, all})
}

// votingFacts is nil if the ledger cannot be read.
func (c *Connection) votingFacts() *health.Voting {
	c.refreshIslands()
	history, err := c.ledger.VoterHistory()
	if err != nil {
		return nil
	}
	v := &health.Voting{Seats: history.Seats, Chosen: len(history.Chosen), ChosenIsLimit: history.ChosenIsLimit}
	if last := c.islands.last.Load(); last != nil {
		v.Islands = last.all
	}
	for _, change := range history.Changes {
		told := health.VoterChange{Event: change.Event, At: change.Time.Time(), Cause: causeOfVoterChange(change)}
		for _, code := range change.Voters {
			told.Voters = append(told.Voters, casework.BalaiCode(code))
		}
		v.Changes = append(v.Changes, told)
	}
	return v
}

func causeOfVoterChange(change ledger.VoterChange) health.EventCause {
	switch {
	case change.IsChoice, change.Act == ledger.Recover:
		return health.CauseOfficers
	case change.Act == ledger.Seat:
		return health.CauseLeader
	}
	return health.CauseVoterLeft
}

// Presence says how far another member can be counted on.
func (m *Member) Presence(code casework.BalaiCode) (p health.Presence) {
	if c := m.Connection(); c != nil {
		p.PartTime, p.MayBeOff = c.hoursOf(ledger.NodeID(code))
		p.Alive = c.gossip.Load().IsAlive(string(code))
	}
	return p
}

// TellShutdown states s as the last statement of a node that stops cleanly. A leader also hands over to another voter.
func (c *Connection) TellShutdown(ctx context.Context, s health.Statement) error {
	handover := c.ledger.BeginHandover()
	s.Shutdown = &health.Shutdown{Successor: casework.BalaiCode(handover.To), Term: handover.Term}
	if err := c.TellHealth(s); err != nil {
		return err
	}
	if c.gossip.Load().Flush(ctx) && handover.To != "" {
		c.ledger.AwaitHandover(ctx, handover)
	}
	return nil
}

// followHandover passes a stopping leader's request on to the ledger. It takes and returns the version of the
// statement that it last read.
func (c *Connection) followHandover(gossip *federation.Gossip, read uint64) uint64 {
	leader := c.ledger.LeaderID()
	e, known := gossip.StatementOf(healthTopic, string(leader))
	if !known || e.Version == read {
		return read
	}
	if s, err := health.ReadStatement(e.Body); err == nil && s.Shutdown != nil {
		c.ledger.FollowHandover(c.done, replication.Handover{From: leader, To: ledger.NodeID(s.Shutdown.Successor), Term: s.Shutdown.Term})
	}
	return e.Version
}
