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

// Rebuild reads all cases into the index, and then what waits. It is for small stores, such as the practice
// ground: a node fills its indexes through package derived. progress, which may be nil, hears how many cases
// are in. Cases that do not open are left out: all others can be found, and the error says how many cannot.
func (cs *Cases) Rebuild(ctx context.Context, progress func(done int)) error {
	if progress == nil {
		progress = func(int) {}
	}
	var lost []error
	err := cs.FillIndex(func() error {
		var entries []casework.Entry
		var err error
		if entries, lost, err = cs.readEntries(ctx); err != nil {
			return err
		}
		defer progress(len(entries) + len(lost))
		return cs.cfg.Index.Load(slices.Values(entries))
	})
	if err != nil {
		return err
	}
	if len(lost) > 0 {
		return fmt.Errorf("rebuild the index: %d cases do not open: %w", len(lost), lost[0])
	}
	cs.waits.Stale() // earlier answers may have missed doubles
	return cs.waits.Refresh(ctx)
}

// FillIndex runs load, which puts all cases into the index, and then corrects those that were written
// meanwhile. Other use cases go on; lists are Partial until it is done. A second call waits for the first.
func (cs *Cases) FillIndex(load func() error) error {
	cs.rebuildMu.Lock()
	defer cs.rebuildMu.Unlock()
	cs.trackChanges(true)
	defer cs.trackChanges(false)
	err := load()
	for err == nil {
		ids := cs.changedMeanwhile()
		if len(ids) == 0 {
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

// readEntries returns an entry for each case that opens, and an error for each other one.
func (cs *Cases) readEntries(ctx context.Context) (entries []casework.Entry, lost []error, err error) {
	err = cs.cfg.Store.View(func(tx casework.Tx) error {
		return tx.All(table.Cases, func(_, _ string, decode func(any) error) (bool, error) {
			var c casework.Case
			var p casework.Person
			err := decode(&c)
			if err == nil {
				p, err = casework.PersonOf(tx, c)
			}
			if err != nil {
				lost = append(lost, err)
			} else {
				entries = append(entries, casework.EntryOf(c, p))
			}
			return true, ctx.Err()
		})
	})
	return entries, lost, err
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
