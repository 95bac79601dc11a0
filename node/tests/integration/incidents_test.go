package integration_test

import (
	"errors"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"serasi/federation"
	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/referral"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// An incident is a real fault, with what the health checks must then report. The incidents of
// one list run in order on the same nodes, each until its last sign is gone.
type incident struct {
	name    string
	told    []string // codes that the node reports, the cause first
	hides   []string // codes of what follows from the cause, which are only named with it
	happens func(*scene)
	mended  func(*scene)
}

// scene is the federation in which incidents happen. Each incident sets at to the node that
// must report it.
type scene struct {
	*nodetest.Cluster
	t         *testing.T
	at        *nodetest.Balai
	computers map[string]*computer
	version   string   // of the program that was exchanged
	undo      []func() // steps that end this incident, run in reverse order
}

// A computer stands in for the operating system under a node.
type computer struct {
	mu         sync.Mutex // guards what follows
	free, disk uint64
	available  uint64
	plugged    bool
	goroutines int
}

func (c *computer) set(f func(*computer)) {
	c.mu.Lock()
	defer c.mu.Unlock()
	f(c)
}

func (c *computer) system() datadir.System {
	get := func(f func()) {
		c.mu.Lock()
		defer c.mu.Unlock()
		f()
	}
	return datadir.System{
		Room:       func(string) (free, total uint64, _ error) { get(func() { free, total = c.free, c.disk }); return },
		Memory:     func() (available, total uint64) { get(func() { available = c.available }); return available, 8e9 },
		Networked:  func() (yes bool) { get(func() { yes = c.plugged }); return },
		Goroutines: func() (n int) { get(func() { n = c.goroutines }); return },
		Disk:       func() (string, error) { return "the same", nil }, // to crash, a node is copied
	}
}

// newScene starts nodes that report faults at once.
func newScene(t *testing.T, codes ...string) *scene {
	t.Helper()
	s := &scene{t: t, computers: map[string]*computer{}}
	s.Cluster = nodetest.Start(t, func(cfg *datadir.Config) {
		c := &computer{free: 50e9, disk: 100e9, available: 4e9, plugged: true, goroutines: 100}
		s.computers[filepath.Base(cfg.Dir)] = c
		cfg.Tuning.Patience, cfg.Tuning.Silence, cfg.Tuning.Behind, cfg.Tuning.System = time.Millisecond, shortSilence, 5, c.system()
		cfg.Tuning.SnapshotAfter = 1 // so that a stolen snapshot holds the whole ledger
	}, codes...)
	s.at = s.Balai[0]
	return s
}

func (s *scene) computer(b *nodetest.Balai, f func(*computer)) { s.computers[b.Code].set(f) }

// clocks moves the clocks of all nodes, or of those named.
func (s *scene) clocks(by time.Duration, codes ...string) {
	for _, b := range s.Balai {
		if len(codes) == 0 || slices.Contains(codes, b.Code) {
			b.SetClock(by)
		}
	}
	if len(s.Balai) == 1 {
		s.at.ConfirmTime()
	}
}

// later runs f when the incident is over, in the order of defer.
func (s *scene) later(f func()) { s.undo = append(s.undo, f) }

// sees waits until a node reports these codes, and names the consequences with the first.
func (s *scene) sees(b *nodetest.Balai, told, hides []string) {
	s.t.Helper()
	var c health.Checkup
	missing := func() (codes []string) {
		c = b.Checkup()
		var follows, behindDisk []string
		for _, a := range c.Findings {
			switch a.Code {
			case told[0]:
				follows = append(follows, a.Explains...)
			case "disk.slow": // where others use the disk of the tests, it really is
				behindDisk = a.Explains
			}
		}
		for _, code := range told {
			if !slices.Contains(c.Codes(), code) && !slices.Contains(behindDisk, code) {
				codes = append(codes, code)
			}
		}
		for _, code := range hides {
			if !slices.Contains(follows, code) || slices.Contains(c.Codes(), code) {
				codes = append(codes, "behind "+told[0]+": "+code)
			}
		}
		return codes
	}
	defer func() {
		if s.t.Failed() {
			s.t.Logf("%s tells %v", b.Code, c.Findings)
		}
	}()
	s.WaitFor(b.Code+" to tell "+strings.Join(told, ", "), func() bool { return len(missing()) == 0 })
}

// forgets waits until a node no longer reports these codes.
func (s *scene) forgets(b *nodetest.Balai, codes []string) {
	s.t.Helper()
	s.WaitFor(b.Code+" to tell no more of "+strings.Join(codes, ", "), func() bool {
		c := b.Checkup()
		return !slices.ContainsFunc(codes, c.Has)
	})
}

func (s *scene) run(all []incident) {
	defer func() {
		if s.t.Failed() && s.at.Alive() {
			s.t.Logf("%s tells: %+v", s.at.Code, s.at.Checkup().Findings)
		}
	}()
	for _, i := range all {
		s.t.Log(i.name)
		s.undo = nil
		i.happens(s)
		s.sees(s.at, i.told, i.hides)
		for _, f := range slices.Backward(s.undo) {
			f()
		}
		if i.mended != nil {
			i.mended(s)
		}
		s.forgets(s.at, slices.Concat(i.told, i.hides))
	}
}

// other returns a voter that does not lead, and the leader.
func (s *scene) other() (voter, leader *nodetest.Balai) {
	s.t.Helper()
	leader = s.Leader()
	for _, code := range []string{"MGL", "SRK"} {
		if code != leader.Code {
			return s.Of(code), leader
		}
	}
	return nil, leader
}

// federated lists the incidents of four nodes, of which three vote until a fifth joins. Those
// that move the ledger's time ahead come last, because it never goes back.
var federated = []incident{
	{
		name: "the disk gets full", told: []string{"disk.low"},
		happens: func(s *scene) {
			s.at = s.Of("BKS")
			s.computer(s.at, func(c *computer) { c.free, c.disk = 3e9, 20e9 })
		},
		mended: func(s *scene) { s.computer(s.at, func(c *computer) { c.free = 15e9 }) },
	},
	{
		name: "the disk is full", told: []string{"disk.full", "clock.moved"}, hides: []string{"disk.low", "inbox.behind"},
		happens: func(s *scene) {
			s.at = s.Of("BKS")
			kept := s.at.Open("Dibaca Saat Penuh", nil)
			s.computer(s.at, func(c *computer) { c.free = 0 })
			if _, err := s.at.Case(kept.ID); err != nil {
				s.t.Errorf("a full disk keeps people from their files: %v", err)
			}
			s.sees(s.Of("SRK"), []string{"peer.unwell"}, nil)
			if err := s.at.Do("worker", http.MethodPost, "/cases", map[string]any{}, nil); err == nil {
				s.t.Error("a case was opened on a full disk")
			}
			h := s.Of("SRK").Offer(s.Of("SRK").Open("Datang Saat Penuh", nil).ID, "BKS", nil)
			s.Of("SRK").WaitStage(h.ID, "offered")
			s.clocks(20 * time.Minute)
			s.later(func() { s.at.WaitStage(h.ID, "offered"); s.at.Open("Sesudah Penuh", nil) })
			s.later(func() { s.computer(s.at, func(c *computer) { c.free = 15e9 }) }) // nobody starts it again
			s.later(func() { s.clocks(0) })
		},
	},
	{
		name: "memory is short", told: []string{"memory.low"},
		happens: func(s *scene) { s.computer(s.at, func(c *computer) { c.available = 1e8 }) },
		mended:  func(s *scene) { s.computer(s.at, func(c *computer) { c.available = 4e9 }) },
	},
	{
		name: "the process grows", told: []string{"process.swollen"},
		happens: func(s *scene) { s.computer(s.at, func(c *computer) { c.goroutines = 50_000 }) },
		mended:  func(s *scene) { s.computer(s.at, func(c *computer) { c.goroutines = 100 }) },
	},
	{
		name: "the disk is slow", told: []string{"disk.slow"},
		happens: func(s *scene) {
			s.at = s.Of("BKS")
			s.at.At("wal.append", func() { <-time.After(700 * time.Millisecond) })
			s.invite("AAA")
		},
		mended: func(s *scene) { s.at.At("wal.append", nil); s.at.Stop(); s.at.Start() }, // with another disk
	},
	{
		name: "the line is cut", told: []string{"wan.cut"}, hides: []string{"voter.silent", "quorum.lost", "group.leaderless"},
		happens: func(s *scene) {
			s.at = s.Of("BKS")
			s.Cut("BKS")
			s.sees(s.Of("SRK"), []string{"peer.silent"}, nil)
		},
		mended: func(s *scene) { s.Heal("BKS"); s.forgets(s.Of("SRK"), []string{"peer.silent"}) },
	},
	{
		name: "the cable is out for twelve days", told: []string{"network.down", "clock.moved"},
		hides: []string{"wan.cut", "voter.silent", "quorum.lost", "group.leaderless", "outbox.old", "handoff.stuck", "ledger.lease", "key.old"},
		happens: func(s *scene) {
			s.at = s.Of("BKS")
			open := s.at.Offer(s.at.Open("Ditawarkan Dulu", nil).ID, "SRK", nil)
			s.Of("SRK").WaitStage(open.ID, "offered")
			s.at.WaitStage(open.ID, "offered")
			s.Cut("BKS")
			s.computer(s.at, func(c *computer) { c.plugged = false })
			s.at.Offer(s.at.Open("Ditawarkan Sendiri", nil).ID, "SRK", nil)
			s.forgets(s.at, nil)
			s.clocks(12*24*time.Hour, "BKS")
			s.later(func() { s.Heal("BKS") })
			s.later(func() { s.computer(s.at, func(c *computer) { c.plugged = true }) })
			s.later(func() { s.clocks(0, "BKS") })
		},
	},
	{
		name: "a voter's disk hangs", told: []string{"peer.unwell"}, hides: []string{"quorum.thin", "peer.torn"},
		happens: func(s *scene) {
			sick, leader := s.other()
			s.at = leader
			release := make(chan struct{})
			sick.At("wal.append", func() { <-release })
			s.invite("BBA", "BBB", "BBC", "BBD", "BBE", "BBF")
			s.sees(sick, []string{"disk.stalled"}, []string{"ledger.halted"}) // it steps aside, and its pages stay
			s.at = s.Leader()                                                 // only the leader knows which node lags, and the leader may have changed
			s.later(func() { sick.WaitLevel() })
			s.later(sick.Start)
			s.later(func() { s.WaitFor("the node to ask to be opened again", sick.Gone) })
			s.later(func() { sick.At("wal.append", nil); close(release) })
		},
	},
	{
		name: "a clock is 400 days off", told: []string{"clock.off", "clock.moved"}, hides: []string{"backup.old", "key.old"},
		happens: func(s *scene) {
			s.at, _ = s.other()
			before := len(s.Of("SRK").Events())
			s.clocks(400*24*time.Hour, s.at.Code)
			h := s.Of("BKS").Offer(s.Of("BKS").Open("Jam Salah", nil).ID, "GWA", nil) // which hinders nobody else
			s.Of("GWA").WaitStage(h.ID, "offered")
			s.later(func() {
				if n := len(s.Of("SRK").Events()) - before; n > 40 {
					s.t.Errorf("%d events came of a wrong clock", n)
				}
			})
			s.later(func() { s.clocks(0, s.at.Code) })
			s.later(func() {
				if slices.Contains(s.at.Checkup().Codes(), "ledger.lease") {
					s.t.Error("a node that reaches the leader warns that its cases freeze")
				}
			})
		},
	},
	{
		name: "the sender is gone before its packet left", told: []string{"voter.silent", "clock.moved"}, hides: []string{"quorum.thin", "packet.waiting"},
		happens: func(s *scene) {
			to, from := s.Of("GWA"), s.Of("MGL")
			s.at = to
			h := from.Offer(from.Open("Berkas Tertahan", nil).ID, to.Code, nil)
			to.WaitStage(h.ID, "offered")
			s.Cut(from.Code)
			s.Leader()
			to.Act(h.ID, "accept", nil)
			to.WaitStage(h.ID, "accepted")
			s.clocks(5 * time.Hour)
			s.later(func() { s.WaitFor("the packet", func() bool { return to.Handoff(h.ID).Packet == "here" }) })
			s.later(func() { s.Heal(from.Code) })
			s.later(func() { s.clocks(0) })
		},
	},
	{
		name: "two of three voters are gone", told: []string{"quorum.lost"}, hides: []string{"voter.silent", "group.leaderless"},
		happens: func(s *scene) {
			s.at = s.Of("BKS")
			s.Of("MGL").Stop()
			s.Of("GWA").Stop()
		},
		mended: func(s *scene) { s.Of("MGL").Start(); s.Of("GWA").Start(); s.Leader() },
	},
	{
		name: "a node comes back from a backup and reaches nobody", told: []string{"wan.cut"}, hides: []string{"node.restoring", "voter.silent"},
		happens: func(s *scene) {
			s.at = s.Of("BKS")
			s.Cut("BKS")
			s.at.Offer(s.at.Open("Sebelum Pemulihan", nil).ID, "SRK", nil)
			saved := s.at.Backup()
			s.at.Stop()
			s.at.Restore(saved)
			s.at.Start()
		},
		mended: func(s *scene) { s.Heal("BKS"); s.at.WaitLevel() },
	},
	{
		name: "what waited in the backup is asked about", told: []string{"outbox.undecided"},
		happens: func(*scene) {},
		mended: func(s *scene) {
			for _, row := range s.at.Outbox("undecided") {
				s.at.Must("head", http.MethodPost, "/outbox/"+row.ID+"/decide", map[string]any{"send": false}, nil)
			}
		},
	},
	{
		name: "most voters tell another history", told: []string{"ledger.diverged"}, hides: []string{"peer.odd"},
		happens: func(s *scene) {
			s.at = s.Of("SRK")
			// A node ignores a claim about an older event than the peer has named before. Events
			// of the last incident may still arrive, so the lie is always about the newest.
			lie := func() federation.Position {
				now, _ := s.at.Status() // without an answer, the next beat asks again
				return federation.Position{Event: now.Ledger.Index, Hash8: [8]byte{1, 2, 3}}
			}
			for _, code := range []string{"MGL", "GWA"} {
				fallen := s.Of(code)
				fallen.WaitWritten()
				s.WaitFor("SRK to have all events of "+code, func() bool {
					theirs, err := fallen.Status()
					return err == nil && theirs.Ledger.Index <= lie().Event
				})
				hush := fallen.Fall().Gossip(lie)
				if code == "MGL" { // one lying peer is reported, and has no other effect
					s.sees(s.at, []string{"peer.odd"}, nil)
				}
				s.later(fallen.Start)
				s.later(hush)
			}
			s.later(func() { s.forgets(s.at, nil) })
		},
		mended: func(s *scene) { s.invite("CCC") },
	},
}

// regrouped are the incidents of a federation whose members change.
var regrouped = []incident{
	{
		name: "the federation was recovered without this node", told: []string{"ledger.superseded"}, hides: []string{"ledger.halted"},
		happens: func(s *scene) {
			s.at = s.Of("MGL")
			s.Of("SRK").Stop()
			for _, b := range s.Balai[1:] {
				if status, err := b.Status(); err == nil && status.Raft.Role == "learner" {
					b.Stop()
				}
			}
			// The two other voters get an event that the survivor lacks, so they wait for their admins.
			voters := slices.DeleteFunc(slices.Clone(s.Balai), func(b *nodetest.Balai) bool { return !b.Alive() })
			s.at.Must("admin", http.MethodPost, "/invitations", map[string]string{"code": "LATER"}, nil)
			s.WaitFor("both voters to have that event", func() bool {
				first, firstErr := voters[0].Status()
				second, secondErr := voters[1].Status()
				return errors.Join(firstErr, secondErr) == nil && first.Ledger.Index == second.Ledger.Index
			})
			for _, b := range voters {
				b.Stop()
			}
			s.Of("SRK").Recover()
			s.Of("SRK").Start()
			for _, b := range voters {
				b.Start()
				s.sees(b, []string{"ledger.superseded"}, nil)
			}
		},
		mended: func(s *scene) { // the member without a vote never heard of it, and cannot ask who was there
			s.Of("SRK").Stop()
			for _, b := range s.Balai {
				if b.Code != "SRK" {
					b.Stop()
					b.Rejoin()
					b.Start()
				}
			}
			s.sees(s.at, []string{"node.returning"}, []string{"group.leaderless"})
			s.Of("SRK").Start()
			for _, b := range s.Balai {
				b.WaitLevel()
			}
		},
	},
	{
		name: "a balai was upgraded and this one was not", told: []string{"version.apart"},
		happens: func(s *scene) {
			s.at = s.Of("SRK")
			s.restart("BKS", "2.0")
		},
		mended: func(s *scene) { s.restart("BKS", s.version) },
	},
	{
		name: "the officers revoked this balai", told: []string{"member.out"}, hides: []string{"wan.cut", "group.leaderless"},
		happens: func(s *scene) {
			s.at = s.Of("BKS")
			s.Decide(s.Of("SRK"), "revoke", s.at.Code)
		},
		mended: func(s *scene) {
			own := s.at.Open("Tetap Ada", nil).ID
			s.at.Stop()
			s.at.Readmit(s.Of("SRK"))
			s.at.WaitLevel()
			h := s.at.Offer(own, "SRK", nil)
			s.Of("SRK").WaitStage(h.ID, "offered")
			s.Of("SRK").Act(h.ID, "decline", map[string]any{"reason": "penuh"})
		},
	},
	{
		name: "a newcomer is not approved", told: []string{"node.waiting"},
		happens: func(s *scene) {
			newcomer, admit := s.Newcomer("LMP")
			s.at = newcomer
			s.sees(s.Of("SRK"), []string{"approvals.pending"}, nil)
			s.later(func() { s.forgets(s.Of("SRK"), []string{"approvals.pending"}) })
			s.later(admit)
		},
	},
	{
		name: "an offer is not answered", told: []string{"answers.overdue", "clock.moved"},
		happens: func(s *scene) {
			s.at = s.Of("GWA")
			h := s.Of("SRK").Offer(s.Of("SRK").Open("Menunggu Jawaban", nil).ID, s.at.Code, map[string]any{"answerIn": 60 * 86400})
			s.at.WaitStage(h.ID, "offered")
			s.clocks(untilWorkingDay(3))
			s.later(func() { s.clocks(0) })
			s.later(func() {
				for _, open := range s.at.Handoffs(referral.In, "offered") { // that of the wrong clock too
					s.at.Act(open.ID, "decline", map[string]any{"reason": "penuh"})
				}
			})
		},
	},
}

// restless are the incidents of a federation that elects often.
var restless = []incident{
	{
		name: "a leader goes again and again", told: []string{"group.elections"},
		happens: func(s *scene) {
			s.at = s.Of("BKS")
			tooFew := func() (yes bool) { // a node that has just started may say nothing of the group yet
				s.WaitFor("BKS to know its group", func() bool {
					g := s.at.Checkup().Group
					yes = g != nil && g.Elections < 3
					return g != nil
				})
				return yes
			}
			for tooFew() {
				was := s.Leader()
				was.Stop()
				s.Leader() // another one
				was.Start()
				s.Leader()
			}
		},
		mended: func(s *scene) {
			s.clocks(2 * time.Hour)
			s.forgets(s.at, []string{"group.elections"})
			s.clocks(0)
		},
	},
}

// untilWorkingDay is how long it is until the nth working day after today is over
// in all of Indonesia. Before a feast that is longer than a week.
func untilWorkingDay(n int) time.Duration {
	today := domain.DayOf(time.Now())
	last := care.DefaultCalendar().After(today.Plus(1), n)
	return last.Plus(1).In(time.UTC).Sub(today.In(time.UTC))
}

// invite makes an event of the ledger for each code.
func (s *scene) invite(codes ...string) {
	s.t.Helper()
	for _, code := range codes {
		s.WaitFor("an invitation of "+code, func() bool {
			return s.Leader().Do("admin", http.MethodPost, "/invitations", map[string]any{"code": code}, nil) == nil
		})
	}
}

// restart stops a balai and starts it with a program of another version.
func (s *scene) restart(code, version string) {
	b := s.Of(code)
	b.Stop()
	b.Adjust(func(c *datadir.Config) { s.version, c.Version = c.Version, version })
	b.Start()
}

// runScenes runs each list on a federation of its own.
func runScenes(t *testing.T, lists ...[]incident) {
	for _, list := range lists {
		virtual.Run(t, list[0].name, func(t *testing.T) { newScene(t, "SRK", "MGL", "GWA", "BKS").run(list) })
	}
}

func TestIncidentsInAFederation(t *testing.T) {
	long.Test(t)
	t.Parallel()
	runScenes(t, federated[:7], federated[7:])
}

func TestIncidentsOfMembers(t *testing.T) {
	long.Test(t)
	t.Parallel()
	runScenes(t, regrouped[:3], regrouped[3:], restless)
}

// upgrades are left out: two programs take part in them, as in the script upgrade of
// cmd/serasi.
var upgrades = []string{"version.old"}

// Whoever adds a health check must add an incident that it reports.
func TestEveryCheckHasAnIncident(t *testing.T) {
	covered := slices.Clone(upgrades)
	for _, i := range slices.Concat(federated, regrouped, restless, alone) {
		covered = append(append(covered, i.told...), i.hides...)
	}
	covered = append(covered, "peer.silent", "peer.torn", "peer.odd", "disk.stalled", "ledger.behind", "ledger.halted", "approvals.pending")
	covered = append(covered, "address.refused", "address.lost")                              // in address_test.go
	covered = append(covered, "certificate.ends", "public.untrusted")                         // in certificate_test.go
	covered = append(covered, "acme.failed", "public.unpassed")                               // in acme_test.go
	covered = append(covered, "ledger.replaced", "ledger.reverted")                           // in putback_test.go
	covered = append(covered, "budget.spent")                                                 // in callers_test.go
	covered = append(covered, "backup.incomplete")                                            // in surroundings_test.go
	covered = append(covered, "release.withdrawn")                                            // in release_test.go
	covered = append(covered, "keeper.none", "keeper.behind", "keeper.newer", "keeper.fails") // in backuppeers_test.go
	covered = append(covered, "keeper.documents")                                             // in readiness_test.go
	covered = append(covered, "revocation.failed")                                            // in revocation_test.go
	covered = append(covered, "courier.old")                                                  // in delivered_test.go
	covered = append(covered, "token.wide")                                                   // in monitoringtoken_test.go
	covered = append(covered, "access.suspended")                                             // in review_test.go
	covered = append(covered, "alert.unsent", "traces.unsent")                                // in alerts_test.go
	covered = append(covered, "clock.apart", "time.unconfirmed", "time.ahead", "time.stuck")  // in time_test.go
	covered = append(covered, "group.stalled")                                                // in clock_test.go of package replication

	covered = append(covered, "peer.ill", "peer.unreached", "group.unanswered", "carry.spent") // in well_test.go
	covered = append(covered, "backup.expired", "job.failing")                                 // in periodic_test.go

	covered = append(covered, "backup.copy-unknown")                                          // in package backup
	covered = append(covered, "backup.copy-missing", "backup.copy-failed", "backup.copy-old") // in secondcopy_test.go

	covered = append(covered, "certificate.unusable") // in package httpserver

	covered = append(covered, "documents.damaged", "disk.repaired") // in damaged_test.go

	covered = append(covered, "keeper.island", "node.alone") // in islands_test.go and lone_test.go

	covered = append(covered, "ledger.outdated") // in outdated_test.go

	covered = append(covered, "backup.missing", "key.sheet-file") // in nobackup_test.go
	covered = append(covered, "former.outside")                   // in formerfolder_test.go

	covered = append(covered, "zone.differs") // in zones_test.go of package medicines

	// These are in ledgerrepair_test.go.
	covered = append(covered, "node.returning", "ledger.damaged", "ledger.failing", "ledger.repaired", "ledger.copied")
	for name := range strandings {
		code, _, _ := strings.Cut(name, ", ")
		covered = append(covered, code)
	}
	for _, code := range health.Codes() {
		if !slices.Contains(covered, code) {
			t.Errorf("nothing that really happens makes the check %s tell", code)
		}
	}
	for _, code := range covered {
		if !slices.Contains(health.Codes(), code) {
			t.Errorf("there is no check %s", code)
		}
	}
}
