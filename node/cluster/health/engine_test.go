package health_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/replication/participation"
)

var noon = time.Date(2026, 11, 22, 5, 0, 0, 0, time.UTC)

// well are the facts of a node of five voters and one balai more with which
// nothing is wrong.
func well() health.Facts {
	f := health.Facts{
		Balai: "SRK", Version: "1.0", Now: noon, Local: true,
		Disk: &health.Disk{Free: 50e9, Total: 100e9, Reserve: 200e6, WriteP99: time.Millisecond}, Store: &health.Store{},
		Clock: &health.Clock{Known: true}, Machine: &health.Machine{Available: 2e9, Memory: 4e9, Goroutines: 100, Starts: 1},
		Group: &health.Group{
			Leader: "MGL", Term: 3, Voters: 5, Reachable: 5, Event: 100, Newest: 100, Applied: time.Hour, LeaseAge: time.Hour,
		},
		Work:   &health.Work{Oldest: map[domain.BalaiCode]time.Duration{}, Unread: -1, Fetching: -1, SealKey: 24 * time.Hour},
		Backup: &health.Backup{Age: time.Hour, Proven: 24 * time.Hour, Lived: 1000 * time.Hour},
	}
	for _, code := range []domain.BalaiCode{"MGL", "BKS", "GWA", "KDR", "LMP"} {
		f.Peers = append(f.Peers, health.Peer{Code: code, Voter: code != "LMP", Leads: code == "MGL", Ledger: time.Second, Gossip: time.Second, Alive: true, Event: 100})
	}
	return f
}

// hush silences the peers with these codes, or all.
func hush(f *health.Facts, codes ...domain.BalaiCode) {
	for i, p := range f.Peers {
		if len(codes) == 0 || slices.Contains(codes, p.Code) {
			f.Peers[i].Ledger, f.Peers[i].Gossip, f.Peers[i].Alive = time.Hour, time.Hour, false
		}
	}
}

// down are the facts of a node that does not run.
func down(s health.Stranded) func(*health.Facts) {
	return func(f *health.Facts) { *f = health.Facts{Now: f.Now, Stranded: &s} }
}

// faulty breaks one thing at a time, by the code of the check that must tell.
var faulty = map[string]func(*health.Facts){
	"node.folder":       down(health.Stranded{Folder: "there is no folder x"}),
	"node.settings":     down(health.Stranded{Settings: "profile must be lan or wan"}),
	"node.key":          down(health.Stranded{Key: "root.key cannot be read"}),
	"node.locked":       down(health.Stranded{Locked: true}),
	"node.port":         down(health.Stranded{Ports: "used by another program: 127.0.0.1:7000"}),
	"version.apart":     func(f *health.Facts) { f.Peers[0].Version = "0.9" },
	"disk.full":         func(f *health.Facts) { f.Disk.Full = true },
	"release.withdrawn": func(f *health.Facts) { f.Release = &health.Release{Withdrawn: true} },
	"disk.low":          func(f *health.Facts) { f.Disk.Free, f.Disk.Total = 1e9, 20e9 },
	"disk.filling":      func(f *health.Facts) { f.Disk.PerDay = 10e9 },
	"disk.slow":         func(f *health.Facts) { f.Disk.AppendP99 = time.Second },
	"disk.stalled":      func(f *health.Facts) { f.Disk.Hanging = 5 * time.Second },
	"store.stopped":     func(f *health.Facts) { f.Store.Stopped = true },
	"store.damaged":     func(f *health.Facts) { f.Store.Damaged = 3 },
	"documents.damaged": func(f *health.Facts) { f.Store.DamagedDocuments = 1 },
	"disk.repaired":     func(f *health.Facts) { f.Store.Repaired, f.Store.RepairedFile = f.Now.Add(-time.Hour), "blobs" },
	"node.failed":       down(health.Stranded{Failure: "this node is stopping"}),
	"clock.off":         func(f *health.Facts) { f.Clock.Ahead = -45 * time.Second },
	"clock.moved":       func(f *health.Facts) { f.Clock.Moved = time.Hour },
	"memory.low":        func(f *health.Facts) { f.Machine.Available = 1e8 },
	"process.restarts":  func(f *health.Facts) { f.Machine.Starts = 5 },
	"process.swollen":   func(f *health.Facts) { f.Machine.Goroutines = 1e6 },
	"key.loose":         func(f *health.Facts) { f.Machine.LoosePlain = true },
	"certificate.ends":  func(f *health.Facts) { f.Machine.CertificateLeft = 20 * 24 * time.Hour },
	"network.down":      func(f *health.Facts) { f.Machine.NoNetwork = true },
	"node.waiting":      func(f *health.Facts) { f.Group, f.Peers = nil, nil },
	"member.out": func(f *health.Facts) {
		for i := range f.Peers {
			f.Peers[i].Refuses = true
		}
	},
	"address.lost":     func(f *health.Facts) { f.Address = &health.Address{At: "srk.test:7000", Lost: 2} },
	"address.refused":  func(f *health.Facts) { f.Address = &health.Address{At: "srk.test:7000", Refused: "x.test:1"} },
	"wan.cut":          func(f *health.Facts) { hush(f); f.Group.Leader = ""; f.Group.Reachable = 1 },
	"voter.silent":     func(f *health.Facts) { hush(f, "BKS") },
	"peer.silent":      func(f *health.Facts) { hush(f, "LMP") },
	"peer.torn":        func(f *health.Facts) { f.Group.Leader = "SRK"; f.Peers[1].Straying = time.Hour },
	"peer.ill":         func(f *health.Facts) { f.Peers[4].Said = says("disk.stalled", "", "The disk does not answer") },
	"peer.unreached":   func(f *health.Facts) { f.Peers[4].Unreached = time.Hour },
	"group.unanswered": func(f *health.Facts) { f.Group.Unanswered, f.Work.Oldest["GWA"] = true, time.Minute },
	"carry.spent": func(f *health.Facts) {
		f.Address = &health.Address{At: "srk.test:7000", Carried: []health.Carried{{Balai: "LMP", Bytes: 2e9, Spent: true}}}
	},
	"peer.unwell":       func(f *health.Facts) { f.Peers[4].Degraded = true },
	"quorum.lost":       func(f *health.Facts) { f.Group.Leader, f.Group.Reachable = "", 2 },
	"group.leaderless":  func(f *health.Facts) { f.Group.Leader = "" },
	"ledger.halted":     func(f *health.Facts) { f.Group.Halted = "store: no" },
	"ledger.replaced":   func(f *health.Facts) { f.Replaced, f.Group, f.Peers = true, nil, nil },
	"budget.spent":      func(f *health.Facts) { f.Peers[0].Budget.Spent = true },
	"ledger.superseded": func(f *health.Facts) { f.Group.Reason, f.Group.Halted = participation.Superseded, "superseded" },
	"ledger.damaged":    func(f *health.Facts) { f.Group.Reason, f.Group.Halted = participation.Damaged, "damaged" },
	"ledger.failing":    func(f *health.Facts) { f.Group.Reason, f.Group.Halted = participation.DamagedAgain, "damaged" },
	"ledger.repaired":   func(f *health.Facts) { f.Group.Repaired = f.Now.Add(-time.Hour) },
	"ledger.copied":     func(f *health.Facts) { f.Group.Reason, f.Group.Leader = participation.Copied, "" },
	"ledger.outdated":   func(f *health.Facts) { f.Group.Ahead, f.Group.AheadEvent, f.Group.Leader = "LMP", 5000, "" },
	"node.returning":    func(f *health.Facts) { f.Group.Reason, f.Group.Leader = participation.NewInstance, "" },
	"node.alone":        func(f *health.Facts) { f.Group, f.Peers = &health.Group{Reason: participation.NewInstance}, nil },
	"ledger.diverged":   func(f *health.Facts) { f.Group.Diverged = true },
	"ledger.reverted":   func(f *health.Facts) { f.Peers[2].Forgot = true },
	"peer.odd":          func(f *health.Facts) { f.Peers[2].Odd = true },
	"version.old":       func(f *health.Facts) { f.Group.Newer = true },
	"ledger.behind":     func(f *health.Facts) { f.Group.Newest = 5000 },
	"ledger.lease":      func(f *health.Facts) { f.Group.LeaseAge = 12 * 24 * time.Hour },
	"node.restoring":    func(f *health.Facts) { f.Group.Restoring = true },
	"courier.old":       func(f *health.Facts) { f.Work.Messages = map[domain.BalaiCode]time.Duration{"GWA": time.Hour} },
	"outbox.old":        func(f *health.Facts) { f.Work.Oldest["GWA"] = 5 * time.Hour },
	"outbox.undecided":  func(f *health.Facts) { f.Work.Undecided = 2 },
	"zone.differs":      func(f *health.Facts) { f.Work.Zone, f.Work.ExpectedZone = "WIB", "WITA" },
	"token.wide":        func(f *health.Facts) { f.Work.AdminTokensThatScrape = []string{"0123"} },
	"access.suspended":  func(f *health.Facts) { f.Work.Suspended = true },
	"inbox.behind":      func(f *health.Facts) { f.Work.Unread = time.Hour },
	"packet.waiting":    func(f *health.Facts) { f.Work.Fetching = 5 * time.Hour },
	"handoff.stuck":     func(f *health.Facts) { f.Work.Stuck = map[string]int{"accepted": 2, "offered": 1} },
	"answers.overdue":   func(f *health.Facts) { f.Work.Overdue = 1 },
	"key.old":           func(f *health.Facts) { f.Work.SealKey = 9 * 24 * time.Hour },
	"alert.unsent": func(f *health.Facts) {
		f.Work.Unsent = []health.UnsentAlert{{Setting: "mail-relay", Cause: "the server refused with status 550"}}
	},
	"certificate.unusable": func(f *health.Facts) { f.Machine.UnusableCertificates = []string{"certificate"} },
	"public.untrusted":     func(f *health.Facts) { f.Machine.PublicUntrusted = true },
	"public.unpassed": func(f *health.Facts) {
		f.Machine.Passage = &health.ClosedPassage{Relay: "MGL", Unsafe: true, Record: "x. CAA"}
	},
	"acme.failed":       func(f *health.Facts) { f.Machine.ACMEFailure = "the authority refused, with the reason caa" },
	"traces.unsent":     func(f *health.Facts) { f.Work.Untraced = "this machine does not trust the certificate of the server" },
	"approvals.pending": func(f *health.Facts) { f.Work.Approvals = 1 },
	"clock.apart":       func(f *health.Facts) { f.Clock.Known, f.Peers[0].Clock = false, time.Hour },
	"time.unconfirmed":  func(f *health.Facts) { f.Time = &health.LedgerTime{Leap: 72 * time.Hour} },
	"time.ahead":        func(f *health.Facts) { f.Time = &health.LedgerTime{Ahead: 65 * time.Hour, CanSetBack: true} },
	"time.stuck":        func(f *health.Facts) { f.Time = &health.LedgerTime{Ahead: 65 * time.Hour} },
	"group.stalled":     func(f *health.Facts) { f.Time = &health.LedgerTime{Stalled: true} },
	"backup.old":        func(f *health.Facts) { f.Backup.Age = 30 * time.Hour },
	"backup.failed":     func(f *health.Facts) { f.Backup.Failed = true },
	"keeper.none":       func(f *health.Facts) { f.Backup.Keeping = keptBy() },
	"keeper.island": func(f *health.Facts) {
		f.Backup.Keeping = keptBy(health.BackupPeer{Balai: "GWA", Until: f.Now})
		f.Backup.Keeping.SameIsland = true
	},
	"keeper.behind": func(f *health.Facts) {
		f.Backup.Keeping = keptBy(health.BackupPeer{Balai: "GWA", Until: f.Now.Add(-time.Hour), LacksSince: f.Now.Add(-time.Hour)})
	},
	"keeper.documents": func(f *health.Facts) {
		f.Backup.Keeping = keptBy(health.BackupPeer{Balai: "GWA", Until: f.Now, Documents: 2, DocumentsSince: f.Now.Add(-time.Hour)})
	},
	"keeper.fails": func(f *health.Facts) {
		f.Backup.Keeping = keptBy(health.BackupPeer{Balai: "GWA", Until: f.Now, Trouble: health.KeeperFails})
	},
	"keeper.newer": func(f *health.Facts) {
		f.Backup.Keeping = keptBy(health.BackupPeer{Balai: "GWA", Until: f.Now, Trouble: health.KeeperNewer})
	},
	"revocation.failed": func(f *health.Facts) { f.Store.FailedRevocations = 1 },
	"backup.missing":    func(f *health.Facts) { f.Backup.CasesLackOne = true },
	"former.outside":    func(f *health.Facts) { f.Machine.FormerFolders = []string{"/var/lib/serasi.former-20270103-093000"} },
	"key.sheet-file":    func(f *health.Facts) { f.Machine.SheetFile = "/var/lib/serasi.sheet" },
	"backup.incomplete": func(f *health.Facts) { f.Backup.Damaged = 2 },
	"backup.expired":    func(f *health.Facts) { f.Backup.Expired = 36 * 24 * time.Hour },
	"backup.copy-missing": func(f *health.Facts) {
		f.Backup.Copy = &health.SecondCopy{Folder: "/mnt/cadangan/serasi-SRK", Trouble: health.CopyUnprepared, Age: 100 * time.Hour}
	},
	"backup.copy-failed":  func(f *health.Facts) { f.Backup.Copy = &health.SecondCopy{Trouble: health.CopyTooLarge} },
	"backup.copy-unknown": func(f *health.Facts) { f.Backup.Copy = &health.SecondCopy{Folder: "/mnt/b", DiskUnknown: true} },
	"backup.copy-old":     func(f *health.Facts) { f.Backup.Copy = &health.SecondCopy{Age: 51 * time.Hour} },
	"job.failing":         func(f *health.Facts) { f.FailingJobs = []string{"retention"} },
	"backup.unproven":     func(f *health.Facts) { f.Backup.Proven = 9 * 24 * time.Hour },
}

func keptBy(backupPeers ...health.BackupPeer) *health.KeepingFacts {
	return &health.KeepingFacts{Keyed: true, Every: time.Minute, Running: time.Hour, BackupPeers: backupPeers}
}

// byHistory are the checks that a single moment cannot break, and by whose
// symptom another check is told.
var byHistory = []string{"group.elections", "quorum.thin"}

func TestEveryCheckFiresAndClears(t *testing.T) {
	for _, code := range health.Codes() {
		spoil, there := faulty[code]
		if !there && !slices.Contains(byHistory, code) {
			t.Errorf("%s: no row", code)
			continue
		}
		if !there {
			continue
		}
		t.Run(code, func(t *testing.T) {
			var h health.History
			if c := h.Examine(well()); len(c.Findings) > 0 || c.Lamp != health.Healthy {
				t.Fatalf("a well node: %v", c.Codes())
			}
			f := well()
			spoil(&f)
			h.Examine(f)
			f.Now = noon.Add(25 * time.Hour) // longer than any check waits
			c := h.Examine(f)
			if codes := c.Codes(); len(codes) != 1 || codes[0] != code {
				t.Fatalf("tells %v, explains %v", codes, c.Findings)
			}
			told(t, c.Findings[0])
			f = well()
			f.Now = noon.Add(26 * time.Hour)
			if c := h.Examine(f); len(c.Findings) > 0 {
				t.Errorf("mended, and tells %v", c.Codes())
			}
		})
	}
}

// told looks whether a finding has all its words, in both languages.
func told(t *testing.T, a health.Finding) {
	t.Helper()
	said := a.In(domain.Indonesian)
	for what, pair := range map[string][2]string{
		"title": {a.Title, said.Title}, "impact": {a.Impact, said.Impact}, "evidence": {a.Evidence, said.Evidence}, "step": {a.Step, said.Step},
	} {
		if pair[0] == "" || pair[0] == pair[1] && a.Code != "node.settings" { // settings bring words of their own
			t.Errorf("%s: the %s is %q in both languages", a.Code, what, pair[0])
		}
	}
	if a.At.IsZero() || a.Since.IsZero() || a.Severity == "" {
		t.Errorf("%s: no time or severity: %+v", a.Code, a)
	}
}

// A certificate has a month of warnings. Only in its last two days is the node called
// unwell, which serasi status tells by its exit code.
func TestACertificateIsGraveOnlyAtItsEnd(t *testing.T) {
	const day = 24 * time.Hour
	for left, want := range map[time.Duration]health.Lamp{31 * day: health.Healthy, 29 * day: health.Healthy, 3 * day: health.Healthy, day: health.Unsure, -day: health.Unsure} {
		f := well()
		f.Machine.CertificateLeft = left
		c := (&health.History{}).Examine(f)
		if c.Lamp != want || c.Has("certificate.ends") != (left < 30*day) {
			t.Errorf("%v before its end: %s, %v", left, c.Lamp, c.Codes())
		}
	}
}

func TestACertificateThatIsRenewedInTimeIsNotWarnedOf(t *testing.T) {
	const day = 24 * time.Hour
	for _, c := range []struct {
		life, left time.Duration
		want       health.Severity
	}{
		{90 * day, 29 * day, ""}, {90 * day, 17 * day, health.Mild}, {90 * day, day, health.Grave},
		{6 * day, 40 * time.Hour, ""}, {6 * day, day, health.Mild}, {6 * day, time.Hour, health.Grave}, {6 * day, -day, health.Grave},
	} {
		f := well()
		f.Machine.PublicCertificateLife, f.Machine.PublicCertificateLeft = c.life, c.left
		if got := new(health.History).Examine(f).Worst(); got != c.want {
			t.Errorf("%v left of %v: %q, want %q", c.left, c.life, got, c.want)
		}
	}
}

func TestTheCertificateThatEndsFirstIsNamed(t *testing.T) {
	const day = 24 * time.Hour
	for staff, want := range map[time.Duration]string{0: "of the public port", 90 * day: "of the public port", day: "of the pages"} {
		f := well()
		f.Machine.CertificateLeft, f.Machine.PublicCertificateLeft = staff, 20*day
		if told := fmt.Sprintf("%+v", (&health.History{}).Examine(f)); !strings.Contains(told, want) {
			t.Errorf("with %v left for staff: %s", staff, told)
		}
	}
}

func TestCausesHideWhatFollows(t *testing.T) {
	all := func(f *health.Facts) { hush(f); f.Group.Leader, f.Group.Reachable = "", 1 }
	for name, tt := range map[string]struct {
		spoil    []func(*health.Facts)
		roots    []string
		explains []string // of the first
		lamp     health.Lamp
	}{
		"the line is cut": {[]func(*health.Facts){all, faulty["outbox.old"], faulty["ledger.lease"]}, []string{"wan.cut"},
			[]string{"group.leaderless", "ledger.lease", "outbox.old", "peer.silent", "quorum.lost", "quorum.thin", "voter.silent"}, health.CutOff},
		"the cable is out": {[]func(*health.Facts){all, faulty["network.down"]}, []string{"network.down"}, []string{"group.leaderless", "peer.silent", "quorum.lost", "quorum.thin", "voter.silent", "wan.cut"}, health.CutOff},
		"a disk is full": {[]func(*health.Facts){faulty["disk.full"], faulty["store.stopped"], faulty["ledger.halted"], faulty["backup.old"]}, []string{"disk.full"},
			[]string{"backup.old", "ledger.halted", "store.stopped"}, health.Unsure},
		"a voter is dead":  {[]func(*health.Facts){func(f *health.Facts) { hush(f, "BKS", "GWA") }, faulty["outbox.old"]}, []string{"voter.silent", "voter.silent"}, []string{"quorum.thin"}, health.Unsure},
		"another's outbox": {[]func(*health.Facts){faulty["voter.silent"], faulty["outbox.old"]}, []string{"voter.silent", "outbox.old"}, []string{"quorum.thin"}, health.Healthy},
		"two causes":       {[]func(*health.Facts){faulty["memory.low"], faulty["answers.overdue"]}, []string{"memory.low", "answers.overdue"}, nil, health.Unsure},
		"a wrong clock":    {[]func(*health.Facts){faulty["clock.off"], faulty["answers.overdue"], faulty["backup.old"], faulty["key.old"]}, []string{"clock.off"}, []string{"answers.overdue", "backup.old", "key.old"}, health.Healthy},
	} {
		t.Run(name, func(t *testing.T) {
			var h health.History
			f := well()
			for _, spoil := range tt.spoil {
				spoil(&f)
			}
			h.Examine(f)
			f.Now = noon.Add(3 * time.Hour)
			c := h.Examine(f)
			if !slices.Equal(c.Codes(), tt.roots) || !slices.Equal(c.Findings[0].Explains, tt.explains) || c.Lamp != tt.lamp {
				t.Errorf("%v explain %v, lamp %s", c.Codes(), c.Findings[0].Explains, c.Lamp)
			}
			for _, code := range tt.explains {
				if !c.Has(code) {
					t.Errorf("%s is lost", code)
				}
			}
		})
	}
}

// What is due within weeks is told, and is no fault.
func TestRemindersAreNoFaults(t *testing.T) {
	f := ready()
	if c := new(health.History).Examine(f); len(c.Reminders) > 0 {
		t.Fatalf("nothing is due: %+v", c.Reminders)
	}
	f.Release = &health.Release{Fetched: "2.0", Waits: true}
	told(t, new(health.History).Examine(f).Reminders[0])
	f.Release, f.Work.Holidays = nil, 2027
	c := new(health.History).Examine(f)
	if len(c.Reminders) != 1 || len(c.Findings) > 0 || c.Lamp != health.Healthy || c.Title != "Everything works." {
		t.Fatalf("%+v", c)
	}
	told(t, c.Reminders[0])
	if said := c.In(domain.Indonesian).Reminders[0]; said.Title != "Hari libur 2027 belum diisi" || said.Page != "/kalender" {
		t.Errorf("%+v", said)
	}
}

func TestNoAlarmForABlink(t *testing.T) {
	var h health.History
	f := well()
	f.Peers[1].Degraded = true // BKS
	at := func(after time.Duration) health.Checkup {
		f.Now = noon.Add(after)
		return h.Examine(f)
	}
	if c := at(0); len(c.Findings) > 0 {
		t.Fatalf("told at once: %v", c.Codes())
	}
	if c := at(30 * time.Second); len(c.Findings) > 0 {
		t.Fatalf("told after 30 s: %v", c.Codes())
	}
	c := at(2 * time.Minute)
	if !slices.Equal(c.Codes(), []string{"peer.unwell"}) || !c.Findings[0].Since.Equal(noon) || c.Findings[0].Balai != "BKS" {
		t.Fatalf("after two minutes: %+v", c.Findings)
	}
	quick := health.History{Patience: time.Millisecond}
	quick.Examine(f)
	f.Now = f.Now.Add(time.Second)
	if c := quick.Examine(f); !c.Has("peer.unwell") {
		t.Error("less patience does not help")
	}
}

func TestElections(t *testing.T) {
	var h health.History
	f := well()
	for i := range uint64(4) {
		f.Now, f.Group.Term = noon.Add(time.Duration(i)*10*time.Minute), 3+i
		h.Examine(f)
	}
	if c := h.Examine(f); !slices.Equal(c.Codes(), []string{"group.elections"}) {
		t.Errorf("three elections: %v", c.Codes())
	} else {
		told(t, c.Findings[0])
	}
	f.Now = noon.Add(3 * time.Hour)
	if c := h.Examine(f); len(c.Findings) > 0 {
		t.Errorf("hours later: %v", c.Codes())
	}
}

func TestPeersAndTheBudget(t *testing.T) {
	f := well()
	hush(&f, "GWA")
	f.Peers[1].Unreached = 20 * time.Second
	c := new(health.History).Examine(f)
	for code, want := range map[domain.BalaiCode]health.Lamp{"MGL": health.Healthy, "BKS": health.Unsure, "GWA": health.CutOff} {
		i := slices.IndexFunc(c.Balais, func(b health.Contact) bool { return b.Balai == code })
		if b := c.Balais[i]; b.Lamp != want || b.By != "SRK" || b.Way == "" || b.Heard.IsZero() {
			t.Errorf("%+v, want %s", b, want)
		}
	}
	if c.Alone != (health.Alone{Days: 13, Limit: "ledger lease"}) {
		t.Errorf("alone %+v", c.Alone)
	}
	f.Disk.Free, f.Disk.PerDay = 3.2e9, 1e9
	if c := new(health.History).Examine(f); c.Alone != (health.Alone{Days: 3, Limit: "disk"}) {
		t.Errorf("with little room alone %+v", c.Alone)
	}
}

func TestReportNamesNobody(t *testing.T) {
	var h health.History
	f := well()
	hush(&f, "BKS")
	h.Examine(f)
	f.Now = noon.Add(time.Hour)
	text := h.Examine(f).Report(domain.Indonesian, time.FixedZone("WIB", 7*3600))
	for _, want := range []string{"SERASI SRK 1.0", "BKS tidak menjawab", "[warning]", "13:00 WIB", "sejak 2026-11-22 12:00 WIB", "Telepon balai itu"} {
		if !strings.Contains(text, want) {
			t.Errorf("no %q in:\n%s", want, text)
		}
	}
}

// In a large federation some balai speak to a node that has just started after
// minutes only. Until then the word of the others counts.
func TestNotHeardYetIsNotSilent(t *testing.T) {
	for name, alive := range map[string]bool{"others hear it": true, "nobody does (control)": false} {
		t.Run(name, func(t *testing.T) {
			var h health.History
			f := well()
			for i := range f.Peers {
				if p := &f.Peers[i]; p.Code == "BKS" {
					p.Ledger, p.Gossip, p.Alive = -1, -1, alive
				}
			}
			h.Examine(f)
			f.Now = noon.Add(3 * time.Minute)
			if c := h.Examine(f); c.Has("voter.silent") == alive {
				t.Errorf("tells %v", c.Codes())
			}
		})
	}
}
