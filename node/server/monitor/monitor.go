// Package monitor collects a node's status, its metrics and the input of its health checks. It gathers that input from all
// features for package health, and also diagnoses a node that does not start.
package monitor

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"serasi/node/cases/search"
	"serasi/node/cluster/alert"
	"serasi/node/cluster/health"
	"serasi/node/cluster/peerqueue"
	"serasi/node/platform/access"
	"serasi/node/platform/loop"
	"serasi/node/platform/store"
	"serasi/node/platform/telemetry"
	"serasi/node/referrals/directory"
	"serasi/node/referrals/flows"
	"serasi/node/referrals/handoff"
	"serasi/node/server/backup"
	"serasi/node/server/datadir"
	"serasi/node/server/httpserver"
	"serasi/node/server/member"
	"serasi/replication"
)

// A Monitor gathers the facts that package health judges, and keeps the last result. All its
// exported fields are required.
type Monitor struct {
	Folder             *datadir.Folder
	Member             *member.Member
	Index              *search.Index
	Handoffs           *handoff.Service
	Flows              *flows.Index
	Courier            *peerqueue.Courier
	Alerts             []*alert.Sender
	Tracer             *telemetry.Tracer
	Staff              *httpserver.Staff
	Public             *httpserver.Public
	BackupService      *backup.Service
	AddPeerBackupFacts func(*health.Backup, time.Time) // adds how other balai keep this one
	CountLostDocuments func() int64                    // counts the lost documents
	ReleaseProgress    func() health.Release
	Meter              *health.Meter
	Accounts           *access.Accounts
	Names              *directory.Directory
	Indexed            func() bool // every readable case can be found
	Started            func() bool // and what waits is known
	StopNode           func(error) // ends the node

	LostPartnerFiles func() health.LostPartnerFiles

	started       time.Time
	census        census
	ledgerDown    atomic.Bool // the ledger stopped because the disk hangs or is full
	tokens        atomic.Pointer[tokenScan]
	plan          atomic.Pointer[health.ServerPlan]
	majority      atomic.Pointer[health.MajorityNotice]
	looked        loop.Signal
	unsavedEvents map[string][]byte // used by KeepDays, and then by ShutDown

	mu      sync.Mutex // guards what follows
	history health.History
	watcher health.Watcher
	facts   health.Facts
	last    health.Checkup
	at      time.Time // of the last examination; zero before the first

	damage damageWatch
}

// The node examines itself every watchEvery, so that it knows when a fault began. Once its findings have stayed
// the same for watchCalm, it does so only after an event, and once a minute. Whoever asks gets a result that is at
// most watchRest old.
const (
	watchEvery = 5 * time.Second
	watchRest  = 500 * time.Millisecond
	watchCalm  = 15 * time.Minute // longer than it takes a silent member to become an alarm

	peersOfALook = 50 // each is examined, so a node of a larger federation looks that much less often
)

// examine looks at the node, unless somebody just did.
func (m *Monitor) examine() (health.Facts, health.Checkup) {
	m.mu.Lock()
	if !m.at.IsZero() && time.Since(m.at) < watchRest {
		defer m.mu.Unlock()
		return m.facts, m.last
	}
	m.mu.Unlock()
	facts, data := m.gather(), m.dataVersions()
	facts.Data = data
	trusted := m.clockIsBorneOut(facts)
	m.mu.Lock()
	defer m.mu.Unlock()
	m.watcher.RecallAbsences(facts)
	facts.LongShutdowns = m.watcher.Events.LongShutdowns(facts.Balai)
	m.history.Patience = m.Folder.Config.Tuning.Patience
	m.facts, m.last, m.at = facts, m.history.Examine(facts), time.Now()
	m.last.Data = data
	m.majority.Store(new(facts.MajorityNotice()))
	m.watcher.Patience = m.history.Patience
	m.watcher.Look(facts, m.last, trusted)
	m.looked.Ring()
	return m.facts, m.last
}

// lastLook is for work in the background. Run keeps its result current.
func (m *Monitor) lastLook() (health.Facts, health.Checkup) {
	m.mu.Lock()
	facts, checkup, never := m.facts, m.last, m.at.IsZero()
	m.mu.Unlock()
	if never {
		return m.examine()
	}
	return facts, checkup
}

// outline changes when a fault or a member comes or goes.
func (m *Monitor) outline(facts health.Facts) string {
	m.mu.Lock()
	defer m.mu.Unlock()
	var outline strings.Builder
	fmt.Fprint(&outline, m.history.Faults())
	for _, b := range m.watcher.Watch().Balais {
		fmt.Fprint(&outline, b.Balai, b.Condition)
	}
	for _, p := range facts.Peers {
		fmt.Fprint(&outline, p.Code, p.Alive)
	}
	return outline.String()
}

// NoteStart records that the node starts now, so that one which starts again and again is noticed.
func (m *Monitor) NoteStart() error {
	m.started = m.Folder.Clock()
	m.loadDays()
	m.loadEvents()
	m.loadEvidence()
	for _, sender := range m.Alerts {
		sender.AbsentAdmins = m.AbsentAdmins
	}
	return m.Folder.NoteStart(m.started)
}

// Run looks at the node until ctx ends, and logs what comes and goes.
func (m *Monitor) Run(ctx context.Context) {
	var known []string
	var told toldHealth
	isRevertNoted := false
	outline, changed := "", time.Now()
	for turn := range m.Folder.News.Every(ctx, watchEvery, nil) {
		facts, c := m.examine()
		if now := m.outline(facts); now != outline {
			outline, changed = now, time.Now()
		}
		turn.AgainIf(time.Since(changed) < watchCalm || m.ledgerDown.Load())
		m.tell(&told, facts, c)
		codes := c.Codes()
		for _, a := range c.Findings {
			if !slices.Contains(known, a.Code) {
				m.Folder.Log.Log(ctx, logLevelOf(a), "health", "code", a.Code, "severity", a.Severity, "about", a.Balai, "title", a.Title)
			}
		}
		for _, code := range known {
			if !slices.Contains(codes, code) {
				m.Folder.Log.Info("health: gone", "code", code)
			}
		}
		known = codes
		if !isRevertNoted && votersShowRevert(facts, codes) {
			isRevertNoted = m.Member.SuspendAfterLateVerdict(ctx) == nil // a store that fails has a check of its own
		}
		canWrite := !facts.Unable() && !facts.Disk.LacksInodes()
		ledgerCanRestart := m.ledgerDown.Load() && canWrite
		if ledgerCanRestart && !m.hangs() {
			m.Folder.ForgetStart()
			m.StopNode(fmt.Errorf("the disk can be written again: %w", member.ErrAgain))
		}
		if slower := len(facts.Peers) / peersOfALook; slower > 0 {
			loop.Pause(ctx, watchEvery*time.Duration(1+slower), nil)
		}
	}
}

// votersShowRevert takes no other member's word, and none at a replaced machine, whose finding explains it.
func votersShowRevert(f health.Facts, codes []string) bool {
	remembersMore := func(p health.Peer) bool { return p.Voter && p.Forgot }
	return slices.Contains(codes, "ledger.reverted") && slices.ContainsFunc(f.Peers, remembersMore)
}

// stepsOfJoining are the findings that each admission of a member causes while it goes well.
var stepsOfJoining = []string{"node.waiting", "approvals.pending"}

func logLevelOf(a health.Finding) slog.Level {
	if slices.Contains(stepsOfJoining, a.Code) {
		return slog.LevelInfo
	}
	return slog.LevelWarn
}

// toldHealth is what was stated so far, and the connection over which it went.
type toldHealth struct {
	health.Teller
	conn *member.FederationRuntime
}

// tell signs how the node is for all others, when that is due.
func (m *Monitor) tell(told *toldHealth, facts health.Facts, c health.Checkup) {
	conn := m.Member.Connection()
	isMember := !facts.Replaced && facts.Left.IsZero()
	if conn == nil || !isMember {
		return
	}
	s := m.statement(facts, c)
	if conn != told.conn {
		*told = toldHealth{conn: conn}
	}
	if !told.Due(facts, s) {
		return
	}
	if err := conn.TellHealth(s); err != nil {
		m.Folder.Log.Warn("the others are not told yet how this node is", "err", err)
		return
	}
	told.Told(facts, s)
}

func (m *Monitor) statement(facts health.Facts, c health.Checkup) health.Statement {
	m.mu.Lock()
	defer m.mu.Unlock()
	s := m.history.Statement(facts, c)
	s.Days, s.Events = m.watcher.OwnDays(s.At), m.watcher.Events.ToState(facts.Balai)
	return s
}

// ShutDown records a clean stop, and tells the other members. Call it after Run and KeepDays have returned.
func (m *Monitor) ShutDown(ctx context.Context) {
	m.mu.Lock()
	facts, c := m.facts, m.last // a new look would find the ports closed
	m.watcher.Events.RanUntil(m.Folder.Clock())
	m.watcher.Events.NoteShutdown()
	m.mu.Unlock()
	m.saveEvents()
	conn := m.Member.Connection()
	if conn == nil || m.Member.IsReplaced() {
		return
	}
	facts.Plan = m.readPlan()
	if err := conn.TellShutdown(ctx, m.statement(facts, c)); err != nil {
		m.Folder.Log.Warn("the others are not told that this node stops", "err", err)
	}
}

// CanSpareThisNode reports whether the ledger goes on while this node restarts.
func (m *Monitor) CanSpareThisNode() bool {
	facts, _ := m.examine()
	return facts.CanSpareThisNode()
}

// CannotStore reports whether the node could store nothing when it last looked.
func (m *Monitor) CannotStore() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return !m.at.IsZero() && m.facts.Unable()
}

// LedgerFailed learns why the replicated log stopped for good. A disk that hangs or is
// full is no reason to take the pages away: the node stays, says what is wrong, and
// opens again when the disk is back.
func (m *Monitor) LedgerFailed(err error) {
	if m.Member.IsReplaced() { // an automatic rejoin would replace the working machine
		return
	}
	if errors.Is(err, replication.ErrStalled) || store.Full(err) {
		m.ledgerDown.Store(true)
		m.Folder.News.Ring()
		return
	}
	m.StopNode(err)
}

// hangs reports whether a write to the disk has not come back.
func (m *Monitor) hangs() bool {
	conn := m.Member.Connection()
	return m.Folder.DB.Stats().Hanging > watchRest || conn != nil && conn.Ledger().Status().Hanging > 0
}

// elections are the changes of term of the last hour that this node saw.
func (m *Monitor) elections() int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.history.Elections()
}

// ProbeDisk writes a row twice a minute, so that a hanging disk shows before somebody
// saves.
func (m *Monitor) ProbeDisk(ctx context.Context) {
	for range loop.AfterEvery(ctx, 30*time.Second, nil) {
		_ = m.Folder.SaveSetting(ctx, datadir.PulseRow, m.Folder.Clock().UTC()) // the store's own figures report a failure
	}
}
