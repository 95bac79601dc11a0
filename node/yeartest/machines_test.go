package yeartest

import (
	"encoding/json"
	"maps"
	"slices"
	"testing"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/health"
)

var wib = time.FixedZone("WIB", 7*3600)

// A condition is what happens to a machine at one moment.
type condition struct {
	off, shutDown bool
	diskFull      bool
	clockAhead    time.Duration
}

// A machine runs a node's real health checks, statements and history on modelled facts. Whole nodes would need
// hours of processor for a year. Only its files outlive a stop.
type machine struct {
	code  casework.BalaiCode
	hours health.ServerHours
	life  func(now time.Time) condition

	condition
	started, lastRan time.Time
	plan             health.ServerPlan
	planDay          int
	history          *health.History
	watcher          *health.Watcher // nil while it is off
	teller           health.Teller
	said             *health.Statement

	eventFiles map[string][]byte
	evidence   []byte
	warned     time.Time // first, that the disk will be full
}

var calendar = care.DefaultCalendar()

func (m *machine) start(t *testing.T, now time.Time) {
	m.started, m.history, m.watcher, m.teller = now, &health.History{}, &health.Watcher{}, health.Teller{}
	m.history.Evidence, _ = health.DecodeEvidence(m.evidence) // there is none at first
	for _, name := range slices.Sorted(maps.Keys(m.eventFiles)) {
		if err := m.watcher.Events.Load(m.eventFiles[name]); err != nil {
			t.Fatal(err)
		}
	}
	m.watcher.Events.RanUntil(m.lastRan)
}

func (m *machine) stop(t *testing.T) {
	if m.shutDown {
		m.watcher.Events.NoteShutdown()
		m.said.At, m.said.Shutdown = m.lastRan, &health.Shutdown{}
	}
	maps.Copy(m.eventFiles, m.watcher.Events.Changes())
	var err error
	if m.evidence, err = m.history.Evidence.Encode(); err != nil {
		t.Fatal(err)
	}
	m.watcher = nil
}

func (m *machine) planAt(now time.Time) health.ServerPlan {
	if m.planDay == now.YearDay() {
		return m.plan
	}
	m.planDay, m.plan = now.YearDay(), health.ServerPlan{Hours: m.hours, UTCOffset: 7}
	for i := -health.HolidaysAround; m.hours.OffOnHolidays && i <= health.HolidaysAround; i++ {
		if holiday, is := calendar.Holiday(casework.DayOf(now.AddDate(0, 0, i))); is {
			m.plan.Holidays = append(m.plan.Holidays, holiday.Day)
		}
	}
	return m.plan
}

// Each disk has 20 GB, of which 16 are free at first.
const dailyGrowth = 36e6

func (m *machine) facts(all []*machine, now time.Time) health.Facts {
	f := health.Facts{
		Balai: m.code, Version: "1.0", Now: now, Up: now.Sub(m.started) + time.Second, Plan: m.planAt(now),
		Disk:  &health.Disk{Total: 20e9, Free: 16e9 - uint64(now.YearDay())*dailyGrowth, Full: m.diskFull},
		Clock: &health.Clock{Known: true, Ahead: m.clockAhead},
		Group: &health.Group{Term: 1, Votes: true, Voters: len(all)},
	}
	for _, other := range all {
		p := health.Peer{Code: other.code, Voter: true, Alive: !other.off, Said: other.said, Ledger: -1, Gossip: -1}
		switch {
		case !other.off:
			p.Gossip = time.Second
			f.Group.Reachable++
		case !other.lastRan.Before(m.started):
			p.Gossip = now.Sub(other.lastRan)
		}
		if other != m {
			f.Peers = append(f.Peers, p)
		}
	}
	if 2*f.Group.Reachable > len(all) {
		f.Group.Leader = all[0].code
	}
	return f
}

// step lets the machine follow its condition, and look once if it runs.
func (m *machine) step(t *testing.T, all []*machine, now time.Time) {
	switch {
	case m.off && m.watcher != nil:
		m.stop(t)
		return
	case m.off:
		return
	case m.watcher == nil:
		m.start(t, now)
	}
	m.lastRan = now
	f := m.facts(all, now)
	m.watcher.RecallAbsences(f)
	checkup := m.history.Examine(f)
	m.watcher.Look(f, checkup, true)
	if m.warned.IsZero() && slices.ContainsFunc(checkup.Reminders, func(a health.Ailment) bool { return a.Code == "disk.forecast" }) {
		m.warned = now
	}
	s := m.history.Statement(f, checkup)
	s.Events = m.watcher.Events.ToState(m.code)
	if !m.teller.Due(f, s) {
		return
	}
	m.teller.Told(f, s)
	body, err := json.Marshal(s)
	if err == nil {
		s, err = health.ReadStatement(body)
	}
	if err != nil {
		t.Fatal(err)
	}
	m.said = &s
}

// live looks every half minute around each change, and every ten minutes while nothing happens.
func live(t *testing.T, all []*machine, from, until time.Time, afterLook func(now time.Time)) {
	const tick = 30 * time.Second
	var changed, looked time.Time
	next := make([]condition, len(all))
	for now := from; now.Before(until); now = now.Add(tick) {
		for i, m := range all {
			m.condition, next[i] = next[i], m.life(now.Add(tick))
			if m.condition != next[i] {
				changed = now
			}
		}
		if now.Sub(changed) > 12*time.Minute && now.Sub(looked) < 10*time.Minute {
			continue
		}
		looked = now
		for _, m := range all {
			m.step(t, all, now)
		}
		afterLook(now)
	}
}
