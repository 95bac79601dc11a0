package tasklist

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/todo"
	"serasi/node/office/renewal"
	"serasi/node/platform/memindex"
)

// A Loader collects the entries of the whole balai, and then replaces those of the index. Rows that do
// not open are left out, and counted.
type Loader struct {
	index *Index
	inputs
	err error // of reading the inputs

	later []rowcache.Key // of the owners that Finish reads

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

// newLoader reads the inputs, and lets follower begin anew.
func (x *Index) newLoader(follower *rowcache.Follower) *Loader {
	l := &Loader{index: x, found: newKeptRows()}
	l.err = x.cfg.Store.View(func(view domain.Tx) error {
		follower.Begin(view)
		tx := rowcache.Track(view)
		for _, key := range inputKeys {
			if err := follower.Derive(tx, key, func() error { return l.inputs.read(tx, key) }); err != nil {
				return err
			}
		}
		return nil
	})
	return l
}

// BeginLoad prepares the index to be filled by a pass of package memindex. Whoever asks the index waits
// until Finish, which must be called.
func (x *Index) BeginLoad() *Loader {
	x.reading.Lock()
	return x.newLoader(&x.follower)
}

// CheckpointPart returns the index's share of a pass that only saves a checkpoint.
func (x *Index) CheckpointPart() *memindex.Part { return x.newLoader(new(rowcache.Follower)).Part() }

// Part returns the index's share of the pass.
func (l *Loader) Part() *memindex.Part {
	now := l.index.Now()
	return memindex.Source[ownerTasks]{
		// The calendar is an input, because reading it may read the case counters, which each new case changes.
		Inputs: []any{l.index.cfg.Balai, l.staff, l.calendar},
		Reader: func(tx domain.Tx) (func(memindex.Owner) (*ownerTasks, error), error) {
			return l.index.reader(tx, l.inputs).ofOwner, l.err
		},
		Follower: &l.index.follower,
		Add:      func(owner string, t *ownerTasks) { l.add(owner, t, now) },
		Failed:   func(owner string, _ error) { l.later = append(l.later, rowcache.Key{Owner: owner}) },
	}.Part()
}

func (r *reader) ofOwner(o memindex.Owner) (*ownerTasks, error) {
	readLater := o.Case != nil && caseload.LooksForDoubles(*o.Case)
	r.readRowsOf(o.ID, func(_ row, t *entry, err error) { readLater = readLater || t != nil || err != nil })
	if readLater || o.Case == nil {
		return &ownerTasks{readLater: readLater}, nil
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

func (l *Loader) add(owner string, tasks *ownerTasks, now time.Time) {
	if tasks.readLater {
		l.later = append(l.later, rowcache.Key{Owner: owner})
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
	t.news = slices.DeleteFunc(t.news, func(w todo.Task) bool { return !isRecent(w.Since, now) })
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
		err = l.readRest(ctx)
	}
	if err != nil {
		x.Stale()
		return err
	}
	l.install()
	return nil
}

// readRest reads the rows of the node, and the owners in l.later.
func (l *Loader) readRest(ctx context.Context) error {
	x := l.index
	return x.cfg.Store.View(func(view domain.Tx) error {
		keys, err := x.keysOfNode(view)
		if err != nil {
			return err
		}
		tx := rowcache.Track(view)
		r := x.reader(tx, l.inputs)
		for _, key := range append(keys, l.later...) {
			if err := ctx.Err(); err != nil {
				return err
			}
			r.follow(tx, key, l.keep)
		}
		return nil
	})
}

func (x *Index) keysOfNode(tx domain.Tx) (keys []rowcache.Key, _ error) {
	for _, source := range renewal.Sources {
		keys = append(keys, keyOfRow(expiryRow(source)))
	}
	for name := range x.sources {
		ids, err := stored.IDs(tx, name, domain.NodeOwner)
		if err != nil {
			return nil, err
		}
		for _, id := range ids {
			if at := (row{name, domain.NodeOwner, id}); x.hasSource(at) {
				keys = append(keys, keyOfRow(at))
			}
		}
	}
	return keys, nil
}

// readAll reads everything that can wait, after a change that concerns all cases.
func (x *Index) readAll(ctx context.Context) error {
	l := x.newLoader(&x.follower)
	if l.err != nil {
		return l.err
	}
	if err := x.cfg.Shares(func(tx domain.Tx, mine func(string) bool) error { return l.readShare(ctx, tx, mine) }); err != nil {
		return fmt.Errorf("read what waits in the cases: %w", err)
	}
	if err := l.readRest(ctx); err != nil {
		return err
	}
	l.install()
	return nil
}

// ownersWithRows returns those who have a row for a source, so that the other cases need not be searched for one.
func (x *Index) ownersWithRows(tx domain.Tx) (map[string]bool, error) {
	owners := map[string]bool{}
	for _, name := range x.underCases {
		err := stored.AllIDs(tx, name, func(owner, _ string) (bool, error) {
			owners[owner] = true
			return true, nil
		})
		if err != nil {
			return nil, fmt.Errorf("read %s: %w", name, err)
		}
	}
	delete(owners, domain.NodeOwner)
	return owners, nil
}

func (l *Loader) readShare(ctx context.Context, view domain.Tx, mine func(owner string) bool) error {
	withRows, err := l.index.ownersWithRows(view)
	if err != nil {
		return err
	}
	tx, follower := rowcache.Track(view), &l.index.follower
	r := l.index.reader(tx, l.inputs)
	for owner := range withRows {
		if mine(owner) && ctx.Err() == nil {
			r.follow(tx, rowcache.Key{Owner: owner}, l.keep)
		}
	}
	return domain.CasesTable.ScanAll(view, func(owner, _ string, decode func(*domain.Case) error) (bool, error) {
		if !mine(owner) || withRows[owner] {
			return true, ctx.Err()
		}
		var t *entry
		err := follower.Derive(tx, rowcache.Key{Owner: owner}, func() (err error) {
			var c domain.Case
			if err = decode(&c); err == nil {
				t, err = r.ofCase(c)
			}
			return err
		})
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
	x.arriving, x.owned = map[*kept]struct{}{}, map[string][]row{}
	x.tally = tally{cases: map[caseKind]map[caseTraits]*caseGroup{}, beds: map[care.ID]int{}}
	for _, k := range l.inOrder {
		x.list(k.more().at, k)
	}
	x.sortCases()
	x.inputs, x.lost = l.inputs, l.lost
}
