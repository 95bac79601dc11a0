package caseload

import (
	"context"
	"errors"
	"fmt"
	"hash/maphash"
	"maps"
	"runtime"
	"slices"
	"sync"

	"serasi/node/casework"
	"serasi/node/casework/table"
)

// progressEvery is how many cases pass between two calls of progress.
const progressEvery = 1000

func (cs *Cases) isReady() bool {
	cs.freshMu.Lock()
	defer cs.freshMu.Unlock()
	return cs.ready
}

// reindex puts an entry into the index. While Rebuild runs it leaves a mark
// first, because Rebuild may be about to put an older entry on top of it.
func (cs *Cases) reindex(e casework.Entry) {
	cs.freshMu.Lock()
	if cs.fresh != nil {
		cs.fresh[e.ID] = struct{}{}
	}
	cs.freshMu.Unlock()
	if err := cs.cfg.Index.Put(e); err != nil {
		cs.cfg.Log.Error("a case cannot be found until the next start", "case", e.ID, "err", err)
	}
}

// Rebuild is RebuildIndex, and then reads what waits, so that the first request for tasks need not.
func (cs *Cases) Rebuild(ctx context.Context, progress func(done int)) error {
	if err := cs.RebuildIndex(ctx, progress); err != nil {
		return err
	}
	return cs.waits.Refresh(ctx)
}

// RebuildIndex reads all cases into the index. Other use cases go on meanwhile;
// lists are Partial until it is done. progress, which may be nil, hears how
// many cases are in. A second call waits for the first and does it again. Cases
// that do not open are left out: all others can be found, and the error says how
// many cannot.
func (cs *Cases) RebuildIndex(ctx context.Context, progress func(done int)) error {
	cs.rebuildMu.Lock()
	defer cs.rebuildMu.Unlock()
	cs.trackChanges(true)
	defer cs.trackChanges(false)
	if progress == nil {
		progress = func(int) {}
	}
	done := 0
	lost, err := cs.loadAll(func() error {
		if done++; done%progressEvery == 0 {
			progress(done)
		}
		return ctx.Err()
	})
	for err == nil {
		ids := cs.changedMeanwhile()
		if len(ids) == 0 {
			progress(done)
			if lost != nil {
				return lost
			}
			cs.waits.Stale() // earlier answers may have missed doubles
			return nil
		}
		err = cs.reindexStored(ids)
	}
	return fmt.Errorf("rebuild the index: %w", err)
}

// inShares calls f on every core at once, each time with a view of its own and with a filter for
// its share of the cases. Opening and decoding rows is most of the work of reading all cases. The
// views may stand at different moments: the caller must already be tracking changes.
func (cs *Cases) inShares(f func(tx casework.Tx, mine func(owner string) bool) error) error {
	var all sync.WaitGroup
	faults, seed := make([]error, runtime.GOMAXPROCS(0)), maphash.MakeSeed()
	for i := range faults {
		mine := func(owner string) bool { return maphash.String(seed, owner)%uint64(len(faults)) == uint64(i) }
		all.Go(func() { faults[i] = cs.cfg.Store.View(func(tx casework.Tx) error { return f(tx, mine) }) })
	}
	all.Wait()
	return errors.Join(faults...)
}

// loadedCase is one case as a reader found it: what goes into the index, or why it
// does not open.
type loadedCase struct {
	entry casework.Entry
	err   error
}

// loadAll loads every case that opens; each is called after each one.
func (cs *Cases) loadAll(each func() error) (lost, err error) {
	cases, enough := make(chan []loadedCase, 4), make(chan struct{})
	var readErr error
	go func() {
		defer close(cases)
		readErr = cs.inShares(func(tx casework.Tx, mine func(string) bool) error { return readShare(tx, mine, cases, enough) })
	}()
	count := 0
	loadErr := cs.cfg.Index.Load(func(yield func(casework.Entry) bool) {
		for batch := range cases {
			for _, r := range batch {
				if r.err != nil {
					count, lost = count+1, r.err
				} else if !yield(r.entry) {
					return
				}
				if err = each(); err != nil {
					return
				}
			}
		}
	})
	close(enough)
	for range cases { // waits until all readers have ended
	}
	if lost != nil {
		lost = fmt.Errorf("rebuild the index: %d cases do not open: %w", count, lost)
	}
	return lost, errors.Join(err, readErr, loadErr)
}

// readShare reads the cases that mine selects, until enough is closed.
func readShare(tx casework.Tx, mine func(owner string) bool, to chan<- []loadedCase, enough <-chan struct{}) error {
	const most = 256
	batch := make([]loadedCase, 0, most)
	pass := func() bool {
		select {
		case to <- batch:
			batch = make([]loadedCase, 0, most)
			return true
		case <-enough:
			return false
		}
	}
	err := tx.All(table.Cases, func(owner, _ string, decode func(any) error) (bool, error) {
		if !mine(owner) {
			return true, nil
		}
		var c casework.Case
		var r loadedCase
		if r.err = decode(&c); r.err == nil {
			var p casework.Person
			if p, r.err = casework.PersonOf(tx, c); r.err == nil {
				r.entry = casework.EntryOf(c, p)
			}
		}
		batch = append(batch, r)
		return len(batch) < most || pass(), nil
	})
	pass()
	return err
}

// trackChanges starts or ends the tracking of changed cases.
func (cs *Cases) trackChanges(on bool) {
	cs.freshMu.Lock()
	defer cs.freshMu.Unlock()
	cs.fresh = nil
	if on {
		cs.fresh = map[casework.CaseID]struct{}{}
	}
}

// changedMeanwhile takes the ids noted so far. If there are none it ends the tracking under the
// same lock, and the index is complete.
func (cs *Cases) changedMeanwhile() []casework.CaseID {
	cs.freshMu.Lock()
	defer cs.freshMu.Unlock()
	if len(cs.fresh) == 0 {
		cs.fresh, cs.ready = nil, true
		return nil
	}
	ids := slices.Collect(maps.Keys(cs.fresh))
	cs.fresh = map[casework.CaseID]struct{}{}
	return ids
}

// reindexStored indexes cases as they are stored now.
func (cs *Cases) reindexStored(ids []casework.CaseID) error {
	return cs.cfg.Store.View(func(tx casework.Tx) error {
		for _, id := range ids {
			c, err := casework.CaseOf(tx, id)
			if errors.Is(err, casework.NotFound) {
				continue
			}
			if err != nil {
				return err
			}
			p, err := casework.PersonOf(tx, c)
			if err != nil {
				return err
			}
			if err := cs.cfg.Index.Put(casework.EntryOf(c, p)); err != nil {
				return err
			}
		}
		return nil
	})
}
