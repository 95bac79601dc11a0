package node

import (
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/folder"
	"serasi/node/handoff"
	"serasi/node/health"
	"serasi/node/store"
	"serasi/node/vault"
	"serasi/replication"
	"serasi/replication/ledger"
)

// gather asks the rooms for the facts. It leaves out what it cannot read: the room
// that failed reports that.
func (m *monitor) gather() health.Facts {
	f := health.Facts{
		Balai:   m.folder.ID.Balai(),
		Version: m.folder.Config.Version,
		Now:     m.folder.Clock(),
		Local:   m.folder.Config.Profile == replication.LAN,
		Silence: m.folder.Config.Tuning.Silence,
		Behind:  m.folder.Config.Tuning.Behind,
		NoCases: m.folder.Config.NoCases,
		Clock:   &health.Clock{},
		Store:   &health.Store{},
	}
	st := m.folder.DB.Stats()
	f.Disk = diskFacts(m.folder.Config, st.MinFree)
	f.Disk.WriteP99, f.Disk.Hanging = st.CommitP99, st.Hanging
	f.Store.Stopped, f.Store.Damaged = st.Stopped, int(m.found.damage.Load())
	f.Clock.Moved = folder.ClockOffset(m.folder.Config)
	handoffs, err := m.handoffs.Status()
	if conn := m.member.Connection(); conn != nil {
		conn.AddFacts(handoffs, &f)
	}
	f.Machine = m.machineFacts(f.Peers)
	if err == nil {
		f.Work = m.workFacts(handoffs, f.Now)
	}
	f.Backup = m.backupFacts(f.Now)
	return f
}

// diskFacts is the room on the disk of the data folder, of which reserve bytes
// are kept free.
func diskFacts(cfg Config, reserve uint64) *health.Disk {
	d := &health.Disk{Reserve: reserve}
	if free, total, err := folder.SystemOf(cfg).Room(cfg.Dir); err == nil {
		d.Free, d.Total, d.Full = free, total, free < d.Reserve // as the store decides at each write
	}
	return d
}

// machineFacts describes the computer and this process.
func (m *monitor) machineFacts(peers []health.Peer) *health.Machine {
	system := folder.SystemOf(m.folder.Config)
	out := &health.Machine{
		Goroutines: system.Goroutines(),
		Starts:     m.folder.StartsSince(m.folder.Clock().Add(-time.Hour)),
		LoosePlain: m.folder.Vault.Source() == vault.KindFile && !m.folder.Config.Tuning.LetAnybodyKey,
	}
	switch cert, now := m.people.cert.Load(), m.folder.Clock(); {
	case cert == nil || cert.Leaf == nil:
	case m.people.own.Load() == nil:
		out.CertificateLeft = casework.Left(now, cert.Leaf.NotAfter)
	default:
		out.CertificateTooLong = cert.Leaf.NotAfter.After(cert.Leaf.NotBefore.Add(certificateMost))
		out.CertificateEarly = now.Before(cert.Leaf.NotBefore)
	}
	if cert := m.public.cert.Load(); cert != nil && cert.Leaf != nil && m.public.URL() != "" {
		out.PublicCertificateLeft = casework.Left(m.folder.Clock(), cert.Leaf.NotAfter)
	}
	out.Available, out.Memory = system.Memory()
	far := slices.ContainsFunc(peers, func(p health.Peer) bool { return p.Address != "" && !folder.IsLoopback(p.Address) })
	out.NoNetwork = far && !system.Networked()
	return out
}

// workFacts describes the work that waits, here and in the ledger.
func (m *monitor) workFacts(handoffs handoff.Status, now time.Time) *health.Work {
	w := &health.Work{
		Oldest:    map[casework.BalaiCode]time.Duration{},
		Undecided: handoffs.Undecided,
		Unread:    -1,
		Fetching:  -1,
		SealKey:   handoffs.KeyAge,
	}
	for to, at := range handoffs.Waiting {
		w.Oldest[to] = casework.Since(now, at)
	}
	for _, sender := range m.alerts {
		if cause := sender.Failure(); cause != "" {
			w.Unsent = append(w.Unsent, health.UnsentAlert{Setting: sender.Setting, Cause: cause})
		}
	}
	c := m.countLedger(now)
	w.Overdue, w.Stuck, w.Approvals, w.Holidays = c.overdue, c.stuck, c.approvals, c.holidays
	conn := m.member.Connection()
	if conn == nil {
		return w
	}
	_ = conn.Ledger().View(func(v ledger.View) error { // nothing in it fails
		if e, there := v.Event(handoffs.Cursor + 1); there && handoffs.Cursor < handoffs.Head {
			w.Unread = casework.Since(now, e.Time.Time())
		}
		for _, id := range handoffs.Awaited {
			lid, err := ledger.ParseID(string(id))
			if h, there := v.Handoff(lid); err == nil && there && h.Answered != 0 {
				w.Fetching = max(w.Fetching, casework.Since(now, h.Answered.Time()))
			}
		}
		return nil
	})
	return w
}

// backupFacts says how old the last backup and the last tested restore are.
func (m *monitor) backupFacts(now time.Time) *health.Backup {
	b := &health.Backup{Age: -1, Proven: -1, Lived: casework.Since(now, m.folder.ID.Created)}
	m.backups.addFacts(b)
	made, proven := lastBackups(m.folder)
	if !made.IsZero() {
		b.Age = casework.Since(now, made)
	}
	if !proven.IsZero() {
		b.Proven = casework.Since(now, proven)
	}
	return b
}

// dataVersions are those that this node works with.
func (m *monitor) dataVersions() *health.DataVersions {
	v := &health.DataVersions{Knows: int(ledger.Version), Store: store.Format}
	if conn := m.member.Connection(); conn != nil {
		_ = conn.Ledger().View(func(view ledger.View) error { // nothing in it fails
			realm, _ := view.Realm()
			v.Ledger = int(realm.Version)
			return nil
		})
	}
	return v
}
