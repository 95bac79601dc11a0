package tasklist

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/office/renewal"
	"serasi/node/platform/memindex"
)

// A Loader collects the entries of the whole balai, and then replaces those of the index. Rows that do
// not open are left out, and counted.
type Loader struct {
	index    *Index
	staff    Staff
	signed   []string
	calendar care.Calendar
	err      error // of reading those three

	later []string // owners that Finish reads

	mu      sync.Mutex // guards those below
	found   keptRows
	inOrder []*kept // as they lie in memory, which is quicker to pass than the map
	room    slabs
	lost    int
}

// ownerTasks is what the checkpoint holds of one owner.
type ownerTasks struct {
	opened time.Time
	entry  *entry // of the case

	// readLater is set in place of the others for the few owners whose tasks depend on the search index or on
	// today's date. That also keeps risks and medicines out of the checkpoint.
	readLater bool
}

func (x *Index) newLoader() *Loader { return &Loader{index: x, staff: Staff{}, found: newKeptRows()} }

func (l *Loader) readSettings(tx domain.Tx) (err error) {
	if l.calendar, err = caseload.CalendarOf(tx); err != nil {
		return err
	}
	l.signed, err = signedMonths(tx)
	return errors.Join(err, readStaff(tx, l.staff))
}

func (x *Index) loaderForPass() *Loader {
	l := x.newLoader()
	l.err = x.cfg.Store.View(l.readSettings)
	return l
}

// BeginLoad prepares the index to be filled by a pass of package memindex. Whoever asks the index waits
// until Finish, which must be called.
func (x *Index) BeginLoad() *Loader {
	x.reading.Lock()
	x.mu.Lock()
	x.known, x.dirty = true, map[row]struct{}{}
	x.mu.Unlock()
	return x.loaderForPass()
}

// CheckpointPart returns the index's share of a pass that only saves a checkpoint.
func (x *Index) CheckpointPart() *memindex.Part { return x.loaderForPass().Part() }

// Part returns the index's share of the pass.
func (l *Loader) Part() *memindex.Part {
	now := l.index.Now()
	return memindex.Source[ownerTasks]{
		// The calendar is an input, because reading it may read the case counters, which each new case changes.
		Inputs: []any{l.index.cfg.Balai, l.staff, l.calendar},
		Reader: func(tx domain.Tx) (func(memindex.Owner) (*ownerTasks, error), error) {
			return l.index.readerWith(tx, l.staff, l.calendar).ofOwner, l.err
		},
		Add:    func(owner string, t *ownerTasks) { l.add(owner, t, now) },
		Failed: func(owner string, _ error) { l.later = append(l.later, owner) },
	}.Part()
}

func (r *reader) ofOwner(o memindex.Owner) (*ownerTasks, error) {
	readLater := o.Case != nil && caseload.LooksForDoubles(*o.Case)
	err := r.eachStandalone(o.ID, func(_ row, t *entry, err error) { readLater = readLater || t != nil || err != nil })
	if err != nil || readLater || o.Case == nil {
		return &ownerTasks{readLater: readLater}, err
	}
	since, err := r.knownSince(*o.Case)
	if err != nil {
		return nil, err
	}
	t, err := r.ofCaseSince(*o.Case, since)
	if t != nil && (t.watch != nil || t.rounds != nil) {
		return &ownerTasks{readLater: true}, err
	}
	return &ownerTasks{opened: since, entry: t}, err
}

// eachStandalone reads the rows that one owner has in standaloneTables, and for the node also the expiries.
func (r *reader) eachStandalone(owner string, found func(row, *entry, error)) error {
	if owner == domain.NodeOwner {
		for _, source := range renewal.Sources {
			t, err := r.ofExpiries(expiryRow(source))
			found(t.at, t, err)
		}
	}
	for name, how := range standaloneTables {
		if !how.underCases && owner != domain.NodeOwner {
			continue
		}
		err := r.tx.Each(name, owner, "", func(id string, decode func(any) error) (bool, error) {
			at := row{name, owner, id}
			t, err := r.ofRow(at, decode)
			found(at, t, err)
			return true, nil
		})
		if err != nil {
			return fmt.Errorf("read %s: %w", name, err)
		}
	}
	return nil
}

func (l *Loader) add(owner string, tasks *ownerTasks, now time.Time) {
	if tasks.readLater {
		l.later = append(l.later, owner)
	}
	if !tasks.opened.IsZero() {
		l.index.noteOpening(tasks.opened)
	}
	t := tasks.entry
	if t == nil {
		return
	}
	// The entry may have been derived on an earlier day.
	t.age = t.age.at(now)
	t.firstDue = firstDeadline(t.firstDue, t.tasks, now)
	t.news = slices.DeleteFunc(t.news, func(w AssignedTask) bool { return !l.index.isRecent(w.Since) })
	l.keep(rowOf(domain.CaseID(owner)), t, nil)
}

func (l *Loader) keep(at row, t *entry, err error) {
	var k *kept
	if err == nil {
		k = l.index.likes.keep(at, t)
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if err != nil {
		l.lost++
		l.index.cfg.Log("what waits because of a row is not known", "table", at.table, "err", err)
	} else if k != nil {
		k = l.room.copy(*k)
		l.found.set(at, k)
		l.inOrder = append(l.inOrder, k)
	}
}

// Finish ends what BeginLoad began. The search index must be complete by now. If the pass failed, whoever
// asks next reads all cases.
func (l *Loader) Finish(ctx context.Context, passErr error) error {
	x := l.index
	defer x.reading.Unlock()
	err := cmp.Or(passErr, l.err)
	if err == nil {
		err = x.cfg.Store.View(func(tx domain.Tx) error { return l.readOwners(ctx, tx, append(l.later, domain.NodeOwner)) })
	}
	if err != nil {
		x.Stale()
		return err
	}
	l.install()
	return nil
}

func (l *Loader) readOwners(ctx context.Context, tx domain.Tx, owners []string) error {
	r, err := l.index.reader(tx, l.staff)
	if err != nil {
		return err
	}
	for _, owner := range owners {
		if err := ctx.Err(); err != nil {
			return err
		}
		if err := r.eachStandalone(owner, l.keep); err != nil {
			return err
		}
		if owner != domain.NodeOwner {
			at := rowOf(domain.CaseID(owner))
			t, _, err := r.reread(at)
			l.keep(at, t, err)
		}
	}
	return nil
}

// readAll reads everything that can wait, after a change that concerns all cases.
func (x *Index) readAll(ctx context.Context) error {
	l := x.newLoader()
	if err := x.cfg.Store.View(l.readSettings); err != nil {
		return err
	}
	if err := x.cfg.Store.View(func(tx domain.Tx) error { return l.readStandalone(ctx, tx) }); err != nil {
		return err
	}
	if err := x.cfg.Shares(func(tx domain.Tx, mine func(string) bool) error { return l.readCases(ctx, tx, mine) }); err != nil {
		return fmt.Errorf("read what waits in the cases: %w", err)
	}
	l.install()
	return nil
}

func (l *Loader) readStandalone(ctx context.Context, tx domain.Tx) error {
	r, err := l.index.reader(tx, l.staff)
	if err != nil {
		return err
	}
	for name, how := range standaloneTables {
		if !how.underCases {
			continue
		}
		err := tx.All(name, func(owner, id string, decode func(any) error) (bool, error) {
			if owner != domain.NodeOwner {
				at := row{name, owner, id}
				t, err := r.ofRow(at, decode)
				l.keep(at, t, err)
			}
			return true, ctx.Err()
		})
		if err != nil {
			return fmt.Errorf("read %s: %w", name, err)
		}
	}
	return r.eachStandalone(domain.NodeOwner, l.keep)
}

func (l *Loader) readCases(ctx context.Context, tx domain.Tx, mine func(owner string) bool) error {
	r, err := l.index.reader(tx, l.staff)
	if err != nil {
		return err
	}
	return tx.All(table.Cases, func(owner, _ string, decode func(any) error) (bool, error) {
		if !mine(owner) {
			return true, ctx.Err()
		}
		var c domain.Case
		var t *entry
		err := decode(&c)
		if err == nil {
			t, err = r.ofCase(c)
		}
		l.keep(rowOf(domain.CaseID(owner)), t, err)
		return true, ctx.Err()
	})
}

func (l *Loader) install() {
	x := l.index
	x.mu.Lock()
	defer x.mu.Unlock()
	x.things, x.whom, x.about = l.found, newAudiences(), map[domain.CaseID]map[row]struct{}{}
	x.unclassed, x.marked, x.cameIn = map[*kept]struct{}{}, map[*kept]struct{}{}, map[*kept]struct{}{}
	x.arriving = map[*kept]struct{}{}
	x.tally = tally{cases: map[caseKind]map[caseTraits]*caseGroup{}, beds: map[care.ID]int{}}
	for _, k := range l.inOrder {
		x.list(k.more().at, k)
	}
	x.sortCases()
	x.staff, x.lost, x.signed, x.calendar = l.staff, l.lost, l.signed, l.calendar
}
