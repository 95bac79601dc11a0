package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"serasi/node/alert"
	"serasi/node/caseload"
	"serasi/node/folder"
	"serasi/node/handoff"
	"serasi/node/health"
	"serasi/node/member"
	"serasi/node/search"
	"serasi/node/store"
	"serasi/replication"
)

// monitor gathers the facts that package health judges, and keeps the last result.
type monitor struct {
	folder   *folder.Folder
	member   *member.Member
	index    *search.Index
	cases    *caseload.Cases
	handoffs *handoff.Service
	alerts   []*alert.Sender
	people   *peoplePort
	public   *publicPort
	backups  *backupKeeper
	meter    *health.Meter
	fail     func(error)

	started    time.Time
	census     census
	found      findings
	ledgerDown atomic.Bool // the ledger stopped because the disk hangs or is full

	mu      sync.Mutex // guards what follows
	history health.History
	facts   health.Facts
	last    health.Checkup
	at      time.Time // of the last examination; zero before the first
}

// watchEvery is how often the node examines itself, so that it knows when a fault
// began. Whoever asks gets a result that is at most watchRest old.
const (
	watchEvery = 5 * time.Second
	watchRest  = 500 * time.Millisecond
)

// examine looks at the node, unless somebody just did.
func (m *monitor) examine() (health.Facts, health.Checkup) {
	m.mu.Lock()
	if !m.at.IsZero() && time.Since(m.at) < watchRest {
		defer m.mu.Unlock()
		return m.facts, m.last
	}
	m.mu.Unlock()
	facts, data := m.gather(), m.dataVersions()
	m.mu.Lock()
	defer m.mu.Unlock()
	m.history.Patience = m.folder.Config.Tuning.Patience
	m.facts, m.last, m.at = facts, m.history.Examine(facts), time.Now()
	m.last.Data = data
	return m.facts, m.last
}

// run looks at the node until ctx ends, and logs what comes and goes.
func (m *monitor) run(ctx context.Context) {
	tick := time.NewTicker(watchEvery)
	defer tick.Stop()
	var known []string
	var told toldHealth
	for {
		facts, c := m.examine()
		m.tell(&told, facts, c)
		codes := c.Codes()
		for _, a := range c.Ailments {
			if !slices.Contains(known, a.Code) {
				m.folder.Log.Warn("health", "code", a.Code, "severity", a.Severity, "about", a.Balai, "title", a.Title)
			}
		}
		for _, code := range known {
			if !slices.Contains(codes, code) {
				m.folder.Log.Info("health: gone", "code", code)
			}
		}
		known = codes
		if m.ledgerDown.Load() && !m.hangs() && !facts.Unable() {
			m.folder.ForgetStart()
			m.fail(fmt.Errorf("the disk can be written again: %w", ErrAgain))
		}
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
	}
}

// toldHealth is the last statement of health, and the connection over which it went.
type toldHealth struct {
	health.Statement
	conn *member.Connection
	when time.Time
}

// tell signs how the node is for all others, when that changes and hourly.
func (m *monitor) tell(told *toldHealth, facts health.Facts, c health.Checkup) {
	conn := m.member.Connection()
	if conn == nil {
		return
	}
	m.mu.Lock()
	s := m.history.Statement(facts, c)
	m.mu.Unlock()
	if conn == told.conn && s.Same(told.Statement) && time.Since(told.when) < time.Hour {
		return
	}
	if err := conn.TellHealth(s); err != nil {
		m.folder.Log.Warn("the others are not told yet how this node is", "err", err)
		return
	}
	*told = toldHealth{s, conn, time.Now()}
}

// cannotStore reports whether the node could store nothing when it last looked.
func (m *monitor) cannotStore() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return !m.at.IsZero() && m.facts.Unable()
}

// ledgerFailed learns why the replicated log stopped for good. A disk that hangs or is
// full is no reason to take the pages away: the node stays, says what is wrong, and
// opens again when the disk is back.
func (m *monitor) ledgerFailed(err error) {
	if errors.Is(err, replication.ErrStalled) || store.Full(err) {
		m.ledgerDown.Store(true)
		return
	}
	m.fail(err)
}

// hangs reports whether a write to the disk has not come back.
func (m *monitor) hangs() bool {
	conn := m.member.Connection()
	return m.folder.DB.Stats().Hanging > watchRest || conn != nil && conn.Ledger().Status().Hanging > 0
}

// elections are the changes of term of the last hour that this node saw.
func (m *monitor) elections() int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.history.Elections()
}

// probeDisk writes a row twice a minute, so that a hanging disk shows before somebody
// saves.
func (m *monitor) probeDisk(ctx context.Context) {
	tick := time.NewTicker(30 * time.Second)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
		_ = m.folder.SaveSetting(ctx, "pulse", m.folder.Clock().UTC()) // the store's own figures report a failure
	}
}
