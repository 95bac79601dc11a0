package monitor

import (
	"cmp"
	"context"
	"maps"
	"os"
	"path/filepath"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/platform/access"
	"serasi/node/server/datadir"
)

// EventsFolder, in the data folder, holds a health.EventLog. Like DaysFile, it is in no backup.
const EventsFolder = "health-events"

func (m *Monitor) loadEvents() {
	var pulse time.Time
	_ = m.Folder.Setting(datadir.PulseRow, &pulse) // an unreadable store has a check of its own
	dir := filepath.Join(m.Folder.Config.Dir, EventsFolder)
	files, _ := os.ReadDir(dir) // a new node has none
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, file := range files {
		if filepath.Ext(file.Name()) != ".json" || file.Name()[0] == '.' {
			continue
		}
		body, err := os.ReadFile(filepath.Join(dir, file.Name()))
		if err == nil {
			err = m.watcher.Events.Load(body)
		}
		if err != nil {
			m.Folder.Log.Warn("a part of the health history cannot be read", "file", file.Name(), "err", err)
		}
	}
	m.watcher.Events.RanUntil(pulse)
}

// saveEvents keeps what it cannot write for the next call. The checks of the disk report the fault.
func (m *Monitor) saveEvents() {
	if m.unsavedEvents == nil {
		m.unsavedEvents = map[string][]byte{}
	}
	m.mu.Lock()
	maps.Copy(m.unsavedEvents, m.watcher.Events.Changes())
	m.mu.Unlock()
	dir := filepath.Join(m.Folder.Config.Dir, EventsFolder)
	maps.DeleteFunc(m.unsavedEvents, func(name string, body []byte) (saved bool) {
		if body == nil {
			return os.RemoveAll(filepath.Join(dir, name)) == nil
		}
		_ = os.Mkdir(dir, 0o700) // if it is still missing, the write fails
		return datadir.ReplaceFile(filepath.Join(dir, name), string(body)) == nil
	})
}

// HealthEvents returns a page of the history of cluster health, the newest first. Without a time, it is that of the last week.
func (m *Monitor) HealthEvents(ctx context.Context, by domain.Actor, q health.EventQuery) (domain.Page[health.HealthEvent], error) {
	var none domain.Page[health.HealthEvent]
	if err := m.Folder.Allow(ctx, by, access.Watch); err != nil {
		return none, err
	}
	m.examine()
	q.Until = cmp.Or(q.Until, m.Folder.Clock()).UTC()
	q.From = cmp.Or(q.From, q.Until.AddDate(0, 0, -7)).UTC().Truncate(time.Second)
	if q.From.After(q.Until) || q.From.Year() < 2000 {
		return none, domain.JoinFieldErrors(domain.FieldError{Field: "from", Words: "must be after the year 1999, and before the end"})
	}
	m.mu.Lock()
	events, members := m.watcher.Select(q), m.watcher.Watch()
	m.mu.Unlock()
	if q.Grouped {
		events = members.GroupEvents(events)
	}
	return paging.Cut(events, func(e health.HealthEvent) paging.Key {
		return paging.By.Newest(e.Start).Text(string(e.Balai)).Text(string(e.Kind)).Text(string(e.Cause))
	}, q.Cursor, q.Limit)
}
