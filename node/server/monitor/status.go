package monitor

import (
	"context"
	"fmt"
	"time"

	"golang.org/x/sys/unix"

	"serasi/node/api/staffapi"
	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/server/datadir"
	"serasi/replication"
)

// Status is the node as an operator sees it.
func (m *Monitor) Status(ctx context.Context) (staffapi.Status, error) {
	s := staffapi.Status{
		Balai:      m.Folder.ID.Balai(),
		Version:    m.Folder.Config.Version,
		Federation: m.Folder.ID.Federation.String(),
		Started:    m.started,
		Now:        m.Folder.Clock(),
		Degraded:   []string{},
	}
	head, err := m.Member.Head(ctx)
	if err != nil {
		return s, err
	}
	s.Ledger = head
	handoffs, err := m.Handoffs.Status()
	if err != nil {
		return s, fmt.Errorf("status of the handoffs: %w", err)
	}
	s.Outbox = staffapi.OutboxStatus{Pending: handoffs.Pending, Oldest: handoffs.Oldest}
	s.Cases, _ = m.ordinaryCases()
	s.Indexed = m.Indexed()
	facts, checkup := m.examine()
	m.raftStatus(facts, &s)
	s.Disk = staffapi.DiskStatus{Free: facts.Disk.Free, Total: facts.Disk.Total, Node: uint64(m.Folder.DB.Stats().FileBytes)}
	if checkup.WayIn != nil {
		s.Reached = checkup.WayIn.Words
	}
	s.Lamp, s.Degraded, s.Codes, s.Ready = checkup.Lamp, checkup.Titles(), checkup.Codes(), facts.Ready()
	s.OpenItems, s.WhyUnready, s.Left = len(checkup.Unready()), facts.WhyUnready(), facts.Left
	return s, nil
}

// ordinaryCases counts the cases in no secrecy group, by state and in all. Every account may read
// these figures, so one that rose with a secret case would tell when such a person came.
func (m *Monitor) ordinaryCases() (byState map[string]int, total int) {
	byState = map[string]int{domain.Open.String(): 0} // so that the metric is never absent
	for state, count := range m.Index.OrdinaryCounts() {
		byState[state.String()] = count
		total += count
	}
	return byState, total
}

func (m *Monitor) raftStatus(facts health.Facts, s *staffapi.Status) {
	conn := m.Member.Connection()
	if conn == nil || facts.Replaced {
		s.Raft.Role = "waiting"
		return
	}
	if !facts.Left.IsZero() {
		s.Raft.Role = string(replication.Stopped)
		return
	}
	st := conn.Ledger().Status()
	role := string(st.Role)
	if st.Role == replication.Follower && !st.Voter {
		role = "learner"
	}
	s.Raft = staffapi.RaftStatus{
		ID:        st.Raft.String(),
		Role:      role,
		Leader:    domain.BalaiCode(st.Leader),
		Term:      st.Term,
		Applied:   st.Applied,
		Committed: st.Commit,
	}
	s.Raft.CatchingUp = m.Member.IsCatchingUp()
	if st.Commit > st.Applied {
		s.Raft.Lag = st.Commit - st.Applied
	}
	if g := facts.Group; g != nil {
		s.Raft.Voters, s.Raft.Reachable = g.Voters, g.Reachable
	}
	s.Raft.Quorum = 2*s.Raft.Reachable > s.Raft.Voters
	if ahead, known := conn.ClockSkew(); known {
		s.Clock = staffapi.ClockStatus{Offset: ahead.Seconds(), Trusted: true}
	}
}

// Health is for load balancers and those who have no account: whether people can
// be served, and what is not as it should be in a few words.
func (m *Monitor) Health(context.Context) staffapi.Health {
	facts, checkup := m.examine()
	// A node that is cut off, or not yet admitted, still serves its own people; so
	// does one that cannot find a case because its row is damaged.
	return staffapi.Health{
		Ready: m.Started() && !facts.Store.Stopped,
		Lamp:  checkup.Lamp,
		Flags: checkup.Titles(),
		Codes: checkup.Codes(),

		OpenItems: len(checkup.Unready()),
	}
}

// Checkup is how the node finds itself and the others.
func (m *Monitor) Checkup(context.Context) health.Checkup {
	_, checkup := m.examine()
	return checkup
}

// Silent returns the balai whose nodes nobody reaches now, and when each was last heard.
func (m *Monitor) Silent() map[domain.BalaiCode]time.Time {
	m.examine()
	m.mu.Lock()
	defer m.mu.Unlock()
	silent := map[domain.BalaiCode]time.Time{}
	for _, b := range m.watcher.Watch().Balais {
		if !b.Answers() {
			silent[b.Balai] = b.Heard
		}
	}
	return silent
}

// Footprint is what the node has used since it started.
func (m *Monitor) Footprint(ctx context.Context, by domain.Actor) (f health.Footprint, err error) {
	if err := m.Folder.Allow(ctx, by, domain.ManageNode); err != nil {
		return f, err
	}
	f = health.Footprint{Since: m.started, Written: datadir.BytesWritten(), Served: m.Meter.Served()}
	var use unix.Rusage
	if unix.Getrusage(unix.RUSAGE_SELF, &use) == nil {
		f.CPU = (time.Duration(use.Utime.Nano()) + time.Duration(use.Stime.Nano())).Seconds()
	}
	if conn := m.Member.Connection(); conn != nil {
		port := conn.Port().Stats()
		for _, n := range port.In {
			f.Between += n
		}
		for _, n := range port.Out {
			f.Between += n
		}
	}
	return f, nil
}
