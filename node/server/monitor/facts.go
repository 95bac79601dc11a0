package monitor

import (
	"slices"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/platform/access"
	"serasi/node/platform/store"
	"serasi/node/referrals/handoff"
	"serasi/node/server/datadir"
	"serasi/node/server/httpserver"
	"serasi/replication"
	"serasi/replication/ledger"
)

// gather asks the features for the facts. It leaves out what it cannot read: the feature
// that failed reports that.
func (m *Monitor) gather() health.Facts {
	f := health.Facts{
		Balai:   m.Folder.ID.Balai(),
		Version: m.Folder.Config.Version,
		Now:     m.Folder.Clock(),
		Local:   m.Folder.Config.Profile == replication.LAN,
		Silence: m.Folder.Config.Tuning.Silence,
		Behind:  m.Folder.Config.Tuning.Behind,
		NoCases: m.Folder.Config.NoCases,
		Clock:   &health.Clock{},
		Store:   &health.Store{},
	}
	st := m.Folder.DB.Stats()
	f.Disk = diskFacts(m.Folder.Config, st.MinFree)
	f.Disk.WriteP99, f.Disk.Hanging = st.CommitP99, st.Hanging
	f.Store.Stopped = st.Stopped
	m.damage.addFacts(m.Folder, st.Unsalvaged, f.Store)
	f.Store.FailedRevocations = m.failedRevocations()
	f.Clock.Moved = datadir.ClockOffset(m.Folder.Config)
	handoffs, err := m.Handoffs.Status()
	if err == nil {
		f.Work = m.workFacts(handoffs, f.Now)
	}
	f.Replaced = m.Member.IsReplaced()
	f.Left = m.Member.Left()
	isMember := !f.Replaced && f.Left.IsZero()
	if conn := m.Member.Connection(); conn != nil && isMember {
		conn.AddFacts(handoffs, &f)
	}
	if r := m.ReleaseProgress(); r != (health.Release{}) {
		f.Release = &r
	}
	f.Machine = m.machineFacts(f.Peers)
	f.Backup = m.BackupService.Facts(f.Now)
	recipient, _ := m.BackupService.Recipient() // an unreadable store has a check of its own
	f.Backup.Keyed = recipient != ""
	if !f.Backup.Keyed || f.Backup.Age < 0 {
		f.Backup.CasesLackOne = m.Index.Len() > 0
	}
	m.AddPeerBackupFacts(f.Backup, f.Now)
	f.Backup.LostDocuments, f.Backup.LostOfPartners = int(m.CountLostDocuments()), m.LostPartnerFiles()
	f.FailingJobs = m.Folder.Jobs.Failing()
	f.Rehearsal = m.Folder.Config.IsRehearsal()
	f.Plan, f.Incarnation = m.readPlan(), m.Folder.ID.Incarnation
	f.Setup = m.setupFacts(f)
	return f
}

// diskFacts is the room on the disk of the data folder, of which reserve bytes
// are kept free.
func diskFacts(cfg datadir.Config, reserve uint64) *health.Disk {
	d := &health.Disk{Reserve: reserve}
	d.FreeInodes, d.Inodes = datadir.SystemOf(cfg).Inodes(cfg.Dir)
	if free, total, err := datadir.SystemOf(cfg).Room(cfg.Dir); err == nil {
		d.Free, d.Total, d.Full = free, total, free < d.Reserve // as the store decides at each write
	}
	return d
}

// machineFacts describes the computer and this process.
func (m *Monitor) machineFacts(peers []health.Peer) *health.Machine {
	system := datadir.SystemOf(m.Folder.Config)
	out := &health.Machine{
		Goroutines: system.Goroutines(),
		Starts:     m.Folder.StartsSince(m.Folder.Clock().Add(-time.Hour)),
		LoosePlain: m.Folder.KeyIsLoose(),
	}
	out.FormerFolders = m.formerFoldersOutside()
	out.SheetFile = datadir.SheetFile(m.Folder.Config.Dir)
	httpserver.AddFacts(out, m.Staff, m.Public, m.Folder.Clock())
	out.Available, out.Memory = system.Memory()
	far := slices.ContainsFunc(peers, func(p health.Peer) bool { return p.Address != "" && !datadir.IsLoopback(p.Address) })
	out.NoNetwork = far && !system.Networked()
	return out
}

// formerFoldersOutside reads the folder above the data only if the job former-folders has found something there.
func (m *Monitor) formerFoldersOutside() []string {
	var known []restorestate.Folder
	_ = m.Folder.Setting(restorestate.FoldersRow, &known) // an unreadable store has a check of its own
	if !slices.ContainsFunc(known, func(f restorestate.Folder) bool { return f.Outside }) {
		return nil
	}
	return datadir.FormerFoldersBeside(m.Folder.Config.Dir)
}

// workFacts describes the work that waits, here and in the ledger.
func (m *Monitor) workFacts(handoffs handoff.Status, now time.Time) *health.Work {
	var suspension access.Suspension
	var isSuspended bool
	_ = m.Folder.DB.View(func(tx domain.Tx) (err error) { // an unreadable store has a check of its own
		suspension, isSuspended, err = access.SuspensionOf(tx)
		return err
	})
	w := &health.Work{
		Oldest:    map[domain.BalaiCode]time.Duration{},
		Undecided: handoffs.Undecided,
		Untraced:  m.Tracer.Failure(),
		Unread:    -1,
		Fetching:  -1,
		SealKey:   handoffs.KeyAge,
		Suspended: isSuspended,
		Reverted:  suspension.Cause == access.AfterRevert,
	}
	for to, at := range handoffs.Waiting {
		w.Oldest[to] = domain.Since(now, at)
	}
	w.Messages, _ = m.Courier.Waiting()                             // the courier logs a queue that cannot be read
	w.AdminTokensThatScrape, _ = m.Accounts.AdminTokensThatScrape() // a store that cannot be read has its own finding
	for _, sender := range m.Alerts {
		w.Alerts = append(w.Alerts, health.AlertWay{Setting: sender.Setting, Delivered: sender.LastDelivery(), Failing: sender.Failure() != ""})
		if cause := sender.Failure(); cause != "" {
			w.Unsent = append(w.Unsent, health.UnsentAlert{Setting: sender.Setting, Cause: cause})
		}
	}
	c := m.countLedger(now)
	w.Overdue, w.Stuck, w.Approvals, w.Holidays = c.overdue, c.stuck, c.approvals, c.holidays
	own := m.Folder.Names.Of(m.Folder.ID.Balai())
	w.Zone, w.ExpectedZone = own.Zone, own.ExpectedZone
	conn := m.Member.Connection()
	if conn == nil {
		return w
	}
	_ = conn.Ledger().View(func(v ledger.View) error { // nothing in it fails
		if e, there := v.Event(handoffs.Cursor + 1); there && handoffs.Cursor < handoffs.Head {
			w.Unread = domain.Since(now, e.Time.Time())
		}
		for _, id := range handoffs.Awaited {
			lid, err := ledger.ParseID(string(id))
			if h, there := v.Handoff(lid); err == nil && there && h.Answered != 0 {
				w.Fetching = max(w.Fetching, domain.Since(now, h.Answered.Time()))
			}
		}
		return nil
	})
	return w
}

// dataVersions are those that this node works with.
func (m *Monitor) dataVersions() *health.DataVersions {
	v := &health.DataVersions{Knows: int(ledger.Version), Store: store.Format}
	if conn := m.Member.Connection(); conn != nil {
		_ = conn.Ledger().View(func(view ledger.View) error { // nothing in it fails
			state, _ := view.Realm()
			v.Ledger = int(state.Version)
			return nil
		})
	}
	return v
}
