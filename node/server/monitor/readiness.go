package monitor

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/server/datadir"
)

// EvidenceFile, in the data folder, holds a health.Evidence.
const EvidenceFile = "readiness.json"

// readEvidence returns no evidence, and no error, for a node that has left none.
func readEvidence(dir string) (health.Evidence, error) {
	body, err := os.ReadFile(filepath.Join(dir, EvidenceFile))
	if errors.Is(err, fs.ErrNotExist) {
		return health.Evidence{}, nil
	}
	if err != nil {
		return health.Evidence{}, err
	}
	return health.DecodeEvidence(body)
}

func (m *Monitor) loadEvidence() {
	evidence, err := readEvidence(m.Folder.Config.Dir)
	if err != nil {
		m.Folder.Log.Warn("the evidence of readiness cannot be read, and is gathered anew", "err", err)
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.history.Evidence, m.history.LastRan = evidence, m.watcher.Events.LastSeen()
}

// saveEvidence writes the evidence if it differs from saved, and returns what the file holds now.
func (m *Monitor) saveEvidence(saved []byte) []byte {
	m.mu.Lock()
	body, err := m.history.Evidence.Encode()
	m.mu.Unlock()
	if err != nil || bytes.Equal(body, saved) {
		return saved
	}
	if datadir.ReplaceFile(filepath.Join(m.Folder.Config.Dir, EvidenceFile), string(body)) != nil {
		return saved // the next turn tries again, and the checks of the disk report the fault
	}
	return body
}

// setupFacts leaves out what cannot be read, so that its item says so.
func (m *Monitor) setupFacts(f health.Facts) (setup health.SetupFacts) {
	if at, err := m.BackupService.KeyTypedBack(context.Background()); err == nil {
		setup.KeyTypedBack = &at
	}
	if has, err := m.Names.HasOwnPhone(); err == nil {
		setup.HasPhone = &has
	}
	_ = m.Folder.Guard().ViewImpersonal(func(tx domain.Tx) error {
		calendar, err := caseload.CalendarOf(tx)
		if err == nil {
			year := f.Now.In(m.Folder.Zone).Year()
			setup.Holidays = &health.YearsHolidays{Year: year, Known: calendar.Knows(year)}
		}
		return err
	})
	if has, had, err := m.Accounts.HasHead(); err == nil {
		setup.HasHead, setup.HadHead = &has, had
		if !has {
			setup.HeadAwaited, _ = m.Accounts.HeadIsAwaited() // the same rows were just read
		}
	}
	setup.TokenEnds = m.firstTokenEnd(f.Now)
	setup.Alerting = m.alerting(f)
	return setup
}

// A tokenScan is kept for a minute, because it reads all tokens.
type tokenScan struct{ at, firstEnd time.Time }

func (m *Monitor) firstTokenEnd(now time.Time) time.Time {
	if last := m.tokens.Load(); last != nil && domain.Elapsed(now, last.at) < time.Minute {
		return last.firstEnd
	}
	end, _ := m.Accounts.FirstTokenEnd() // an unreadable store has a check of its own
	m.tokens.Store(&tokenScan{now, end})
	return end
}

func (m *Monitor) alerting(f health.Facts) *health.Alerting {
	if len(m.Alerts) == 0 {
		return &health.Alerting{}
	}
	all, err := m.Accounts.WatchRecipients(watchedByDefault(f))
	if err != nil {
		return nil
	}
	a := &health.Alerting{Configured: true, Addressed: len(all) > 0}
	for _, r := range all {
		a.Sent = a.Sent || r.Sent
		a.Failing = a.Failing || r.Failing
		a.Confirmed = a.Confirmed || r.Confirmed
		if r.Mail != "" && r.Watching.Has(f.Balai) {
			a.Admins = append(a.Admins, health.AdminMail{Address: r.Mail, Language: r.Language})
		}
		if r.Confirmed && r.Watching.Has(f.Balai) && r.ConfirmedAt.After(a.ConfirmedAt) {
			a.ConfirmedAt = r.ConfirmedAt
		}
	}
	watched := func(code domain.BalaiCode) bool {
		return slices.ContainsFunc(all, func(r access.WatchRecipient) bool { return r.Confirmed && r.Watching.Has(code) })
	}
	a.Muted = !watched(f.Balai)
	phones := m.Names.WithPhone(watched)
	for _, p := range f.Peers {
		if slices.Contains(phones, p.Code) {
			a.Watches.WithPhone = append(a.Watches.WithPhone, p.Code)
		} else if watched(p.Code) {
			a.Watches.WithoutPhone = append(a.Watches.WithoutPhone, p.Code)
		}
	}
	slices.Sort(a.Watches.WithPhone)
	slices.Sort(a.Watches.WithoutPhone)
	return a
}

// watchedByDefault are the balai that an IT admin watches until they choose: this one, and the members that it backs up.
// A dead node cannot send its own alert.
func watchedByDefault(f health.Facts) []domain.BalaiCode {
	codes := []domain.BalaiCode{f.Balai}
	if f.Backup == nil || f.Backup.Keeping == nil {
		return codes
	}
	for _, p := range f.Peers {
		if slices.Contains(f.Backup.Keeping.Keeps, p.Code) {
			codes = append(codes, p.Code)
		}
	}
	slices.Sort(codes)
	return codes
}

func (m *Monitor) watching(user domain.UserID) (access.Watching, error) {
	facts, _ := m.lastLook()
	return m.Accounts.Watching(user, watchedByDefault(facts)...)
}
