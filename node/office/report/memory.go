package report

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"sync"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
)

// memory is what a Service keeps between requests. Whoever asks holds the lock while counting, so
// those who ask at the same time wait and find the month counted.
type memory struct {
	zone  *time.Location
	balai domain.BalaiCode

	damaged func() int

	mu         sync.Mutex // guards all below
	follower   *rowcache.Follower
	moment     rowcache.Moment // up to which cases is current; zero before the first reading
	horizon    monthNumber     // the first month that cases can count
	calendar   care.Calendar
	assessment forms.History       // decides which scores are confidential
	keeps      map[table.Name]bool // the kinds of record of care that the balai has
	cases      []*digest           // by id
	people     [][]*digest         // the cases of each beneficiary; nil after one of them changed
	reports    map[monthRange]keptReport
	signed     map[Month]keptSnapshot

	hasOlderCases bool      // some were over at the horizon
	firstEntered  dayNumber // the earliest of cases; zero after one of them changed
}

type keptReport struct {
	report Report
	basis  rowcache.Basis // what it read beside the digests

	firstEntry dayNumber
	counted    domain.Day // deadlines pass in a period that is running
}

type keptSnapshot struct {
	snapshot *snapshot
	basis    rowcache.Basis
}

// keptMonths bounds the counted months in memory, and the signed ones.
const keptMonths = MaxMonths + TrendMonths

func (svc *Service) newMemory() *memory {
	return &memory{zone: svc.cfg.Zone, balai: svc.cfg.Balai, damaged: svc.cfg.Damaged, follower: &rowcache.Follower{Owners: table.Cases}}
}

// unlessLost drops the error of a case that the store knows to be damaged. Each report then says that it lacks cases.
func (m *memory) unlessLost(err error) error {
	if errors.Is(err, rowcache.ErrDamaged) && m.damaged() > 0 {
		return nil
	}
	return err
}

// usualHorizon is the first month that memory covers until somebody asks for an earlier one.
func (svc *Service) usualHorizon() monthNumber {
	return numberOfMonth(svc.cfg.Now()) - keptMonths
}

// counting runs f with a session that can count earliest and all later months, as tx shows them or newer.
// A figure counts all cases, whoever asks. The cases behind it are ids, which the authorizer has yet to open.
func (svc *Service) counting(ctx context.Context, tx domain.Tx, earliest Month, f func(*session) error) error {
	tx = domain.UnguardedTx(tx)
	calendar, err := svc.cfg.Calendar(tx)
	if err != nil {
		return err
	}
	m := svc.memory
	if rowcache.MomentOf(tx) == 0 {
		m = svc.newMemory()
	}
	from, _ := earliest.Bounds(svc.cfg.Zone)
	horizon := min(numberOfMonth(from), svc.usualHorizon())
	m.mu.Lock()
	defer m.mu.Unlock()
	if err := m.catchUp(ctx, tx, horizon, calendar); err != nil {
		m.forget()
		return fmt.Errorf("read the cases: %w", err)
	}
	return f(&session{svc: svc, memory: m, tx: rowcache.Track(tx)})
}

func (m *memory) forget() {
	m.moment, m.cases, m.people = 0, nil, nil
	m.hasOlderCases, m.firstEntered = false, 0
	m.keeps, m.reports, m.signed = map[table.Name]bool{}, map[monthRange]keptReport{}, map[Month]keptSnapshot{}
}

// Prepare reads and counts what the list of months needs, so that whoever asks next need not wait. Whoever
// asks meanwhile gets a turn after each month.
func (svc *Service) Prepare(ctx context.Context) (err error) {
	for back := 0; back < MaxMonths && err == nil; back++ {
		err = svc.cfg.Store.View(func(tx domain.Tx) error {
			_, err := svc.reports(ctx, tx, MonthOf(svc.cfg.Now()).Add(-back), 1)
			return cmp.Or(err, ctx.Err())
		})
	}
	return err
}

// Forget takes cases out of memory at once, after the store has erased them.
func (svc *Service) Forget() {
	m := svc.memory
	// After an error, whoever asks next reads everything and is told.
	_ = svc.cfg.Store.View(func(tx domain.Tx) error {
		m.mu.Lock()
		defer m.mu.Unlock()
		if m.moment == 0 {
			return nil
		}
		err := m.catchUp(context.Background(), tx, m.horizon, m.calendar)
		if err != nil {
			m.forget()
		}
		return err
	})
}

func (m *memory) catchUp(ctx context.Context, tx domain.Tx, horizon monthNumber, calendar care.Calendar) error {
	assessment, err := forms.HistoryOf(tx, forms.Assessment)
	if err != nil {
		return err
	}
	if rowcache.MomentOf(tx) < m.moment { // an older view must not bring back an older class
		assessment = m.assessment
	}
	if m.moment == 0 || m.horizon > horizon || !reflect.DeepEqual(calendar, m.calendar) || !reflect.DeepEqual(assessment, m.assessment) {
		m.follower.Reset()
	}
	if stale, all := m.follower.Stale(tx, time.Time{}); !all {
		return m.readChanged(tx, stale)
	}
	m.forget()
	m.horizon, m.calendar, m.assessment = horizon, calendar, assessment
	if err := m.noteKept(tx); err != nil {
		return err
	}
	return m.readAll(ctx, tx)
}

// noteKept looks for each kind of record that was written since m.moment whether the balai has any, and moves m.moment on.
func (m *memory) noteKept(tx domain.Tx) error {
	if rowcache.MomentOf(tx) <= m.moment && m.moment != 0 {
		return nil
	}
	for _, t := range careTables {
		lastWriter := ""
		if m.moment.Written(tx, t, func(owner, _ string) { lastWriter = owner }) && lastWriter == "" {
			continue
		}
		kept, err := hasOrHadRows(tx, t, lastWriter)
		if m.unlessLost(err) != nil {
			return err
		}
		if err == nil && kept != m.keeps[t] {
			m.keeps[t] = kept
			clear(m.reports)
		}
	}
	m.moment = rowcache.MomentOf(tx)
	return nil
}

func (m *memory) readAll(ctx context.Context, tx domain.Tx) error {
	var room slabs
	tracker := rowcache.Track(tx)
	err := domain.CasesTable.ScanAll(tx, func(owner, _ string, decode func(*domain.Case) error) (bool, error) {
		var c domain.Case
		if err := cmp.Or(ctx.Err(), decode(&c)); err != nil {
			return false, err
		}
		err := m.follower.Derive(tracker, rowcache.Key{Owner: owner}, func() error {
			d, err := m.read(tracker, c)
			if d != nil {
				m.cases = append(m.cases, room.copy(*d))
			}
			return err
		})
		return true, m.unlessLost(err)
	})
	slices.SortFunc(m.cases, func(a, b *digest) int { return cmp.Compare(a.id, b.id) })
	return err
}

func (m *memory) readChanged(tx domain.Tx, stale []rowcache.Key) error {
	tracker := rowcache.Track(tx)
	for _, key := range stale {
		var d *digest
		err := m.follower.Derive(tracker, key, func() error {
			c, err := domain.CaseOf(tracker, domain.CaseID(key.Owner))
			if err == nil {
				d, err = m.read(tracker, c)
			}
			return err
		})
		if m.unlessLost(err) != nil && !errors.Is(err, domain.NotFound) {
			return err
		}
		m.replace(domain.CaseID(key.Owner), d)
	}
	return m.noteKept(tx)
}

// replace puts d, or nothing, in the place of a case, and drops the months that this changes.
func (m *memory) replace(id domain.CaseID, d *digest) {
	var old *digest
	at, found := m.find(id)
	switch {
	case found && d != nil:
		old, m.cases[at] = m.cases[at], d
	case found:
		old = m.cases[at]
		m.cases = slices.Delete(m.cases, at, at+1)
	case d != nil:
		m.cases = slices.Insert(m.cases, at, d)
	}
	if old == nil || d == nil || old.entered != d.entered {
		m.firstEntered = 0
	}
	if old != nil && old.served != nil || d != nil && d.served != nil {
		m.people = nil
	}
	maps.DeleteFunc(m.reports, func(months monthRange, _ keptReport) bool {
		return months.first != months.last || !reflect.DeepEqual(old.partIn(months.last), d.partIn(months.last))
	})
}

func (m *memory) find(id domain.CaseID) (at int, found bool) {
	return slices.BinarySearchFunc(m.cases, id, func(d *digest, id domain.CaseID) int { return cmp.Compare(d.id, id) })
}
