package member

import (
	"slices"
	"sync/atomic"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/referrals/directory"
	"serasi/replication"
	"serasi/replication/ledger"
)

// A votingView gives the leader and cluster health what they need to score voters.
type votingView struct {
	conn *FederationRuntime
	read atomic.Pointer[islandsRead] // spares the leader the directory, which is in the store and may block
}

type islandsRead struct {
	at  time.Time
	all map[domain.BalaiCode]string
}

// sites marks each member whose statement is unknown, so that nothing is decided on a guess.
func (v *votingView) sites() map[ledger.NodeID]replication.Site {
	c, islands := v.conn, v.islands()
	var statements map[string]heardHealth
	if last := c.health.Load(); last != nil {
		statements = *last
	}
	all := map[ledger.NodeID]replication.Site{c.id.Code: {IsRelay: c.way.isRelay(), Island: islands[c.id.Balai()]}}
	for _, p := range c.peers() {
		said := statements[p.ID]
		all[ledger.NodeID(p.ID)] = replication.Site{
			IsRelay:   p.Carries,
			Island:    islands[domain.BalaiCode(p.ID)],
			IsUnknown: !said.holds(p.Signed),
		}
	}
	return all
}

func (w *wayState) isRelay() bool { return !w.closed.Load() && w.offer.Load().ControlConns }

func (v *votingView) islands() map[domain.BalaiCode]string {
	if last := v.read.Load(); last != nil {
		return last.all
	}
	return nil
}

// refreshIslands reads the directory at most once a minute, because it decodes every profile.
func (v *votingView) refreshIslands() {
	now := v.conn.clock()
	if last := v.read.Load(); last != nil && domain.Left(now, last.at).Abs() < time.Minute {
		return
	}
	entries, err := v.conn.deps.Directory.Known()
	if err != nil {
		v.conn.log.Debug("the islands cannot be read", "err", err)
		return
	}
	v.read.Store(&islandsRead{now, directory.IslandsOf(entries)})
}

// facts is nil if the ledger cannot be read.
func (v *votingView) facts() *health.Voting {
	v.refreshIslands()
	history, err := v.conn.ledger.VoterHistory()
	if err != nil {
		return nil
	}
	facts := &health.Voting{Seats: history.Seats, Chosen: len(history.Chosen), ChosenIsLimit: history.ChosenIsLimit, Islands: v.islands()}
	for _, change := range history.Changes {
		told := health.VoterChange{Event: change.Event, At: change.Time.Time(), Cause: causeOfVoterChange(change)}
		for _, code := range change.Voters {
			told.Voters = append(told.Voters, domain.BalaiCode(code))
		}
		facts.Changes = append(facts.Changes, told)
	}
	return facts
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

// nextVoters returns whom the leader will make voters, with times by this node's clock. Other members go by its statement.
func (rt *FederationRuntime) nextVoters(said map[string]heardHealth) (next []membership.NextVoter) {
	now, leader := rt.clock(), rt.ledger.Status().Leader
	for _, p := range rt.ledger.Promotions() {
		next = append(next, membership.NextVoter{Balai: domain.BalaiCode(p.Code), At: now.Add(time.Until(p.At))})
	}
	s := said[string(leader)]
	leaderNamesVoters := s.Statement != nil && len(s.NextVoters) > 0
	if leaderNamesVoters && leader != rt.id.Code {
		ahead := rt.peersByCode()[leader].Clock
		for _, v := range s.NextVoters {
			next = append(next, membership.NextVoter{Balai: v.Balai, At: v.At.Add(-ahead)})
		}
	}
	for i, v := range next {
		next[i].At = v.At.UTC().Round(time.Second)
	}
	rt.ledger.Present(func(view ledger.View) { // the plan may be some seconds older than the ledger
		next = slices.DeleteFunc(next, func(v membership.NextVoter) bool {
			m, _ := view.Member(ledger.NodeID(v.Balai))
			return m.Voter || m.Standing != ledger.Active
		})
	})
	return next
}
