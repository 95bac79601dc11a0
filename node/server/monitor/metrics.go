package monitor

import (
	"maps"
	"time"

	"serasi/federation/link"
	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
	"serasi/replication"
)

// Reading returns the metrics for Prometheus.
func (m *Monitor) Reading() health.Reading {
	facts, checkup := m.examine()
	r := health.Reading{Checkup: checkup, Watch: m.watch(), Values: map[health.Metric]float64{}}
	cases, total := m.ordinaryCases()
	r.Cases = cases
	st := m.Folder.DB.Stats()
	set := func(name health.Metric, v float64) { r.Values[name] = v }
	set(health.Ready, one(facts.Ready()))
	set(health.AloneDays, float64(checkup.Alone.Days))
	set(health.AloneSeconds, float64(checkup.Alone.Days)*24*3600)
	set(health.StoreBytes, float64(st.FileBytes))
	set(health.StoreFree, float64(st.FreeBytes))
	set(health.StoreCommits, float64(st.Commits))
	set(health.StoreUpdates, float64(st.Updates))
	set(health.StoreCompacted, float64(st.Compacted))
	set(health.StoreCommitP99, st.CommitP99.Seconds())
	set(health.StoreStopped, one(st.Stopped))
	set(health.StoreDamaged, float64(facts.Store.Damaged))
	set(health.KeyEpoch, float64(st.KeyEpoch))
	set(health.DiskFree, float64(facts.Disk.Free))
	set(health.DiskTotal, float64(facts.Disk.Total))
	set(health.DiskWritten, float64(datadir.BytesWritten()))
	set(health.Starts, float64(facts.Machine.Starts))
	set(health.Indexed, float64(total))
	if !facts.NoCases { // or the rules would ask for its backups
		set(health.BackupAge, ageSeconds(facts.Backup.Age))
		set(health.BackupProven, ageSeconds(facts.Backup.Proven))
	}
	_ = m.Folder.DB.View(func(tx domain.Tx) error { // what cannot be read is absent
		lines, _, err := m.Folder.Trail().Head(tx)
		set(health.AuditLines, float64(lines))
		return err
	})
	m.readHandoffs(facts, &r)
	if conn := m.Member.Connection(); conn != nil && facts.Group != nil {
		m.readFederation(conn, facts, &r)
	}
	return r
}

// ageSeconds is an age as a metric. The facts say "never" with any negative duration, and the alert rules expect -1.
func ageSeconds(age time.Duration) float64 {
	if age < 0 {
		return -1
	}
	return age.Seconds()
}

func one(b bool) float64 {
	if b {
		return 1
	}
	return 0
}

// readHandoffs adds the metrics of what waits.
func (m *Monitor) readHandoffs(facts health.Facts, r *health.Reading) {
	handoffs, err := m.Handoffs.Status()
	if err != nil || facts.Work == nil {
		return
	}
	w := facts.Work
	maps.Copy(r.Values, map[health.Metric]float64{
		health.OutboxPending:  float64(handoffs.Pending),
		health.OutboxAge:      health.Longest(w.Oldest).Seconds(),
		health.CourierAge:     health.Longest(w.Messages).Seconds(),
		health.OutboxHeld:     float64(w.Undecided),
		health.LedgerUnread:   float64(handoffs.Head - min(handoffs.Cursor, handoffs.Head)),
		health.Packets:        float64(handoffs.Fetching),
		health.PacketAge:      max(0, w.Fetching.Seconds()),
		health.SealKeyAge:     ageSeconds(handoffs.KeyAge),
		health.AnswersOverdue: float64(w.Overdue),
		health.Approvals:      float64(w.Approvals),
	})
}

// readFederation adds the metrics of the node's part in the federation.
func (m *Monitor) readFederation(conn *member.FederationRuntime, facts health.Facts, r *health.Reading) {
	st, g := conn.Ledger().Status(), facts.Group
	alive := 0
	for _, p := range facts.Peers {
		if p.Alive {
			alive++
		}
	}
	c := m.countLedger(facts.Now)
	maps.Copy(r.Values, map[health.Metric]float64{
		health.LedgerEvent:    float64(st.Event),
		health.LedgerLag:      float64(g.Lag),
		health.LedgerHalted:   one(st.Halted != ""),
		health.LedgerDiverged: one(st.Diverge),
		health.LedgerMembers:  float64(c.members),
		health.CustodyCases:   float64(c.custody),
		health.CommitP99:      st.CommitLatency.P99.Seconds(),
		health.RaftLeader:     one(st.Role == replication.Leader),
		health.RaftHasLeader:  one(st.Leader != ""),
		health.RaftTerm:       float64(st.Term),
		health.RaftApplied:    float64(st.Applied),
		health.RaftCommit:     float64(st.Commit),
		health.RaftSnapshot:   float64(st.SnapshotIndex),
		health.RaftContact:    ageSeconds(st.LastContact),
		health.RaftVoters:     float64(g.Voters),
		health.RaftReachable:  float64(g.Reachable),
		health.RaftQuorum:     one(2*g.Reachable > g.Voters),
		health.RaftElections:  float64(m.elections()),
		health.FsyncP99:       st.Fsync.P99.Seconds(),
		health.GossipAlive:    float64(alive),
		health.ClockOffset:    facts.Clock.Ahead.Seconds(),
	})
	r.Handoffs, r.AllHandoffs = c.open, &c.all
	port := conn.Port().Stats()
	for proto, n := range port.In {
		r.Bytes = append(r.Bytes, health.Traffic{Protocol: proto, Direction: "in", Bytes: n})
	}
	for proto, n := range port.Out {
		r.Bytes = append(r.Bytes, health.Traffic{Protocol: proto, Direction: "out", Bytes: n})
	}
	r.Refused = port.Refused
	for _, reason := range refusals {
		r.Refused[reason] += 0 // a reason that never occurred shows as zero
	}
}

// refusals are the reasons for which the port between balai refuses.
var refusals = []string{
	link.RefusedOther, link.RefusedProtocol, link.RefusedShed, link.RefusedStranger,
	link.RefusedTimeout, link.RefusedTooMany, link.RefusedVersion,
}
