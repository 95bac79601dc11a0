// Package caseindex keeps the search index of cases correct while it is being filled and cases change at the same time.
package caseindex

import (
	"context"
	"errors"
	"fmt"
	"hash/maphash"
	"log/slog"
	"maps"
	"runtime"
	"slices"
	"sync"

	"serasi/node/domain"
)

// A Keeper writes to the index. It may be used concurrently, and must not be copied.
type Keeper struct {
	Store domain.Store
	Index interface{ Put(domain.Entry) error }
	Log   *slog.Logger

	fillMu sync.Mutex // held by the one Fill that runs

	freshMu sync.Mutex                 // guards the two below
	ready   bool                       // Fill has been through
	fresh   map[domain.CaseID]struct{} // changed while Fill runs; nil otherwise
}

// IsReady reports whether the index has all cases.
func (k *Keeper) IsReady() bool {
	k.freshMu.Lock()
	defer k.freshMu.Unlock()
	return k.ready
}

// Put puts an entry into the index. While Fill runs it leaves a mark
// first, because Fill may be about to put an older entry on top of it.
func (k *Keeper) Put(e domain.Entry) {
	k.freshMu.Lock()
	if k.fresh != nil {
		k.fresh[e.ID] = struct{}{}
	}
	k.freshMu.Unlock()
	if err := k.Index.Put(e); err != nil {
		k.Log.Error("a case cannot be found until the next start", "case", e.ID, "err", err)
	}
}

// Fill runs load, which puts all cases into the index, and then corrects those that were written
// meanwhile. Other use cases go on; lists are Partial until it is done. A second call waits for the first.
func (k *Keeper) Fill(load func() error) error {
	k.fillMu.Lock()
	defer k.fillMu.Unlock()
	k.trackChanges(true)
	defer k.trackChanges(false)
	err := load()
	for err == nil {
		ids := k.changedMeanwhile()
		if len(ids) == 0 {
			return nil
		}
		err = k.reindexStored(ids)
	}
	return fmt.Errorf("rebuild the index: %w", err)
}

// InShares calls f on every core at once, each time with a view of its own and with a filter for
// its share of the cases. Opening and decoding rows is most of the work of reading all cases. The
// views may stand at different moments: the caller must already be tracking changes.
func (k *Keeper) InShares(f func(tx domain.Tx, mine func(owner string) bool) error) error {
	var all sync.WaitGroup
	faults, seed := make([]error, runtime.GOMAXPROCS(0)), maphash.MakeSeed()
	for i := range faults {
		mine := func(owner string) bool { return maphash.String(seed, owner)%uint64(len(faults)) == uint64(i) }
		all.Go(func() { faults[i] = k.Store.View(func(tx domain.Tx) error { return f(tx, mine) }) })
	}
	all.Wait()
	return errors.Join(faults...)
}

// ReadEntries returns an entry for each case that opens, and an error for each other one.
func (k *Keeper) ReadEntries(ctx context.Context) (entries []domain.Entry, lost []error, err error) {
	err = k.Store.View(func(tx domain.Tx) error {
		return domain.CasesTable.ScanAll(tx, func(_, _ string, decode func(*domain.Case) error) (bool, error) {
			var c domain.Case
			var p domain.Person
			err := decode(&c)
			if err == nil {
				p, err = domain.PersonOf(tx, c)
			}
			if err != nil {
				lost = append(lost, err)
			} else {
				entries = append(entries, domain.EntryOf(c, p))
			}
			return true, ctx.Err()
		})
	})
	return entries, lost, err
}

// trackChanges starts or ends the tracking of changed cases.
func (k *Keeper) trackChanges(on bool) {
	k.freshMu.Lock()
	defer k.freshMu.Unlock()
	k.fresh = nil
	if on {
		k.fresh = map[domain.CaseID]struct{}{}
	}
}

// changedMeanwhile takes the ids noted so far. If there are none it ends the tracking under the
// same lock, and the index is complete.
func (k *Keeper) changedMeanwhile() []domain.CaseID {
	k.freshMu.Lock()
	defer k.freshMu.Unlock()
	if len(k.fresh) == 0 {
		k.fresh, k.ready = nil, true
		return nil
	}
	ids := slices.Collect(maps.Keys(k.fresh))
	k.fresh = map[domain.CaseID]struct{}{}
	return ids
}

// reindexStored indexes cases as they are stored now.
func (k *Keeper) reindexStored(ids []domain.CaseID) error {
	return k.Store.View(func(tx domain.Tx) error {
		for _, id := range ids {
			c, err := domain.CaseOf(tx, id)
			if errors.Is(err, domain.NotFound) {
				continue
			}
			if err != nil {
				return err
			}
			p, err := domain.PersonOf(tx, c)
			if err != nil {
				return err
			}
			if err := k.Index.Put(domain.EntryOf(c, p)); err != nil {
				return err
			}
		}
		return nil
	})
}
