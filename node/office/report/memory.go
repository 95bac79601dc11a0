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

// caseTables are all tables that a digest is made of. A table that is missing here would leave
// reports stale.
var caseTables = append([]table.Name{
	table.Cases, table.Persons, table.Steps, table.Notes, table.FormAnswers, table.Teams, table.PastTeams, table.Retractions,
	table.FormsThere, table.CountedAsErased,
}, careTables...)

// memory is what a Service keeps between requests. Whoever asks holds the lock while counting, so
// those who ask at the same time wait and find the month counted.
type memory struct {
	zone  *time.Location
	balai domain.BalaiCode

	damaged func() int

	mu         sync.Mutex      // guards all below
	moment     rowcache.Moment // up to which cases is current; zero before the first reading
	horizon    monthNumber     // the first month that cases can count
	calendar   care.Calendar
	assessment forms.History       // decides which scores are confidential
	keeps      map[table.Name]bool // the kinds of record of care that the balai has
	cases      []*digest           // by id
	people     [][]*digest         // the cases of each beneficiary; nil after one of them changed
	reports    map[monthRange]keptReport
	signed     map[Month]*snapshot

	hasOlderCases bool      // some were over at the horizon
	firstEntered  dayNumber // the earliest of cases; zero after one of them changed
}

type keptReport struct {
	report Report
	basis  rowcache.Basis // the tables beside caseTables

	firstEntry dayNumber
	counted    domain.Day // deadlines pass in a period that is running
}

// keptMonths bounds the counted months in memory, and the signed ones.
const keptMonths = MaxMonths + TrendMonths

func (svc *Service) newMemory() *memory {
	return &memory{zone: svc.cfg.Zone, balai: svc.cfg.Balai, damaged: svc.cfg.Damaged}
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
	return f(&session{svc: svc, memory: m, tx: rowcache.Noting(tx)})
}

func (m *memory) forget() {
	m.moment, m.cases, m.people = 0, nil, nil
	m.hasOlderCases, m.firstEntered = false, 0
	m.keeps, m.reports, m.signed = map[table.Name]bool{}, map[monthRange]keptReport{}, map[Month]*snapshot{}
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
		m.forget()
	}
	if caughtUp, err := m.follow(tx); err != nil || caughtUp {
		return err
	}
	m.forget()
	m.moment, m.horizon, m.calendar, m.assessment = rowcache.MomentOf(tx), horizon, calendar, assessment
	for _, t := range careTables {
		if err := m.noteKept(tx, t, ""); err != nil {
			return err
		}
	}
	return m.readAll(ctx, tx)
}

// follow reads the cases again that were written since m.moment. It does nothing if there is no such
// moment or the store no longer knows them all; the store remembers writes from then on.
func (m *memory) follow(tx domain.Tx) (caughtUp bool, err error) {
	if m.moment != 0 && rowcache.MomentOf(tx) < m.moment {
		return true, nil
	}
	known, changed, lastWriter := true, map[domain.CaseID]bool{}, map[table.Name]string{}
	for _, t := range caseTables {
		known = m.moment.Written(tx, t, func(owner, _ string) { changed[domain.CaseID(owner)], lastWriter[t] = true, owner }) && known
	}
	known = m.moment.Written(tx, table.ReportRevisions, func(_, _ string) { clear(m.signed) }) && known
	if known = m.moment.Written(tx, table.Reports, func(_, month string) { delete(m.signed, Month(month)) }) && known; !known {
		return false, nil
	}
	m.moment = rowcache.MomentOf(tx)
	for _, t := range careTables {
		if owner, written := lastWriter[t]; written {
			if err := m.noteKept(tx, t, owner); err != nil {
				return false, err
			}
		}
	}
	return true, m.readChanged(tx, changed)
}

// noteKept looks whether the balai has records of a kind, first under the likely owner.
func (m *memory) noteKept(tx domain.Tx, t table.Name, likely string) error {
	kept, err := hasOrHadRows(tx, t, likely)
	if err == nil && kept != m.keeps[t] {
		m.keeps[t] = kept
		clear(m.reports)
	}
	return m.unlessLost(err)
}

func (m *memory) readAll(ctx context.Context, tx domain.Tx) error {
	var room slabs
	err := tx.All(table.Cases, func(_, _ string, decode func(any) error) (bool, error) {
		var c domain.Case
		if err := cmp.Or(ctx.Err(), decode(&c)); err != nil {
			return false, err
		}
		d, err := m.read(tx, c)
		if d != nil {
			m.cases = append(m.cases, room.copy(*d))
		}
		return true, m.unlessLost(err)
	})
	slices.SortFunc(m.cases, func(a, b *digest) int { return cmp.Compare(a.id, b.id) })
	return err
}

func (m *memory) readChanged(tx domain.Tx, changed map[domain.CaseID]bool) error {
	if len(changed) == 0 {
		return nil
	}
	for _, d := range m.cases {
		if slices.ContainsFunc(d.others, func(id domain.CaseID) bool { return changed[id] }) {
			changed[d.id] = true
		}
	}
	delete(changed, domain.NodeOwner)
	for id := range changed {
		var d *digest
		c, err := domain.CaseOf(tx, id)
		if err == nil {
			d, err = m.read(tx, c)
		}
		if m.unlessLost(err) != nil && !errors.Is(err, domain.NotFound) {
			return err
		}
		m.replace(id, d)
	}
	return nil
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
