package monitor

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"serasi/node/cluster/alert"
	"serasi/node/cluster/health"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/server/datadir"
)

// DaysFile, in the data folder, holds how each balai was on the last 90 days. It is no row: the others state their
// days anew, so no backup needs it, and it must not bring the days of a backup back.
const DaysFile = "days.json"

func (m *Monitor) loadDays() {
	body, err := os.ReadFile(filepath.Join(m.Folder.Config.Dir, DaysFile))
	if err == nil {
		m.mu.Lock()
		defer m.mu.Unlock()
		err = json.Unmarshal(body, &m.watcher.Days)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		m.Folder.Log.Warn("the past days of the balai cannot be read, and begin anew", "err", err)
	}
}

// KeepDays writes days, events and evidence when they have changed, until ctx ends. It runs by itself, so that a disk which hangs
// does not keep the node from saying so. A failed write is repeated; the checks of the disk report it.
func (m *Monitor) KeepDays(ctx context.Context) {
	var evidence []byte
	var unsaved []byte
	save := func() {
		evidence = m.saveEvidence(evidence)
		m.saveEvents()
		m.mu.Lock()
		if body, changed := m.watcher.SaveDays(); changed {
			unsaved = body
		}
		m.mu.Unlock()
		if unsaved != nil && datadir.ReplaceFile(filepath.Join(m.Folder.Config.Dir, DaysFile), string(unsaved)) == nil {
			unsaved = nil
		}
	}
	for range m.looked.Every(ctx, watchEvery, nil) {
		save()
	}
	save()
}

// clockIsBorneOut reports whether the ledger's time, which no single clock moves, lies within the last day.
func (m *Monitor) clockIsBorneOut(f health.Facts) bool {
	conn := m.Member.Connection()
	return conn != nil && f.Clock.Moved == 0 && domain.Elapsed(f.Now, conn.Ledger().Status().Time.Time()) < 24*time.Hour
}

// Watch is the whole federation as this node knows it.
func (m *Monitor) Watch(ctx context.Context, by domain.Actor) (health.ClusterHealth, error) {
	if err := m.Folder.Allow(ctx, by, access.Watch); err != nil {
		return health.ClusterHealth{}, err
	}
	return m.watch(), nil
}

func (m *Monitor) watch() health.ClusterHealth {
	facts, _ := m.examine()
	names := map[domain.BalaiCode]health.Nameplate{}
	for _, code := range m.members() {
		plate := m.Folder.Names.Of(code)
		names[code] = health.Nameplate{Name: plate.Short(), Town: plate.Town, Phone: plate.Phone, Region: plate.Region}
	}
	counted := m.countLedger(facts.Now)
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.watcher.Watch().Completed(names, counted.late).WithWaiting(counted.waiting)
}

// Watching returns of which balai by is told when they fall gravely ill.
func (m *Monitor) Watching(ctx context.Context, by domain.Actor) (access.Watching, error) {
	if err := m.Folder.Allow(ctx, by, access.Watch); err != nil {
		return access.Watching{}, err
	}
	m.examine()
	return m.watching(by.User)
}

// SetWatching replaces that. The error is Invalid for a code that is no member's.
func (m *Monitor) SetWatching(ctx context.Context, by domain.Actor, w access.Watching) (access.Watching, error) {
	if err := m.Folder.Allow(ctx, by, access.Watch); err != nil {
		return access.Watching{}, err
	}
	if w.Balai = slices.Compact(slices.Sorted(slices.Values(w.Balai))); w.All {
		w.Balai = nil
	}
	isCatchingUp := m.Member.IsCatchingUp()
	m.examine()
	members := m.members()
	if slices.ContainsFunc(w.Balai, func(code domain.BalaiCode) bool { return !slices.Contains(members, code) }) {
		if isCatchingUp {
			return access.Watching{}, membership.ErrCatchingUp
		}
		return access.Watching{},
			domain.JoinFieldErrors(domain.FieldError{Field: "balai", Words: "names a balai that is no member of this federation"})
	}
	return w, m.Accounts.SetWatching(ctx, by, w)
}

func (m *Monitor) members() []domain.BalaiCode {
	facts, _ := m.lastLook()
	codes := []domain.BalaiCode{facts.Balai}
	for _, p := range facts.Peers {
		codes = append(codes, p.Code)
	}
	return codes
}

// Wards returns what by watches, for the messages. Whoever watches any balai is also told if this node can no longer
// see it, and if the ledger of all stands still.
func (m *Monitor) Wards(by domain.Actor) (wards []alert.Ward, err error) {
	here := m.Folder.Names.Of(m.Folder.ID.Balai()).ForAlert()
	watching, err := m.watching(by.User)
	if err != nil || !watching.All && len(watching.Balai) == 0 {
		return nil, err
	}
	names := map[domain.BalaiCode]domain.Label{
		health.OwnLine:    {ID: "sambungan " + here + " ke balai lain", EN: "the line of " + here + " to the other balai"},
		health.Federation: {ID: "catatan antarbalai", EN: "the ledger of all balai"},
	}
	for _, code := range m.members() {
		if name := m.Folder.Names.Of(code).ForAlert(); watching.Has(code) {
			names[code] = domain.Label{ID: name, EN: name}
		}
	}
	facts, checkup := m.lastLook()
	m.mu.Lock()
	all := m.watcher.Watch()
	m.mu.Unlock()
	all = all.WithIncidents()
	for code, name := range names {
		wards = append(wards, m.wardsOf(facts, all, code, name)...)
	}
	if watching.Has(facts.Balai) {
		wards = append(wards, diskForecast(checkup, names[facts.Balai])...)
		wards = append(wards, nightInstall(facts, checkup, names[facts.Balai])...)
	}
	return append(wards, m.handedOut()...), nil
}

// handedOut tells whoever watches anything that backup peers gave a balai its copy back, once for each restore.
func (m *Monitor) handedOut() (wards []alert.Ward) {
	facts, _ := m.lastLook()
	if facts.Backup == nil || facts.Backup.Keeping == nil {
		return nil
	}
	for code, event := range facts.Backup.Keeping.Returned {
		called := m.Folder.Names.Of(code).ForAlert()
		name := domain.Label{ID: called, EN: called}
		wards = append(wards, alert.Ward{Key: fmt.Sprint("copy of ", code, " ", event), Name: name, Ill: true, Known: true, HandedOut: true})
	}
	return wards
}
