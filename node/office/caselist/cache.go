package caselist

import (
	"context"
	"errors"
	"sync"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// preloadUpTo bounds the memory of an idle node. With more cases, the first query builds the index.
const preloadUpTo = 250_000

// A cache keeps the index between requests.
type cache struct {
	mu       sync.Mutex    // guards all below, and the index while a request uses it
	index    *index        // nil until it is loaded or first needed
	loading  chan struct{} // not nil while a Loader works
	tooLarge bool          // to be preloaded
}

func (c *cache) awaitLoader(ctx context.Context) error {
	c.mu.Lock()
	loading := c.loading
	c.mu.Unlock()
	if loading != nil {
		select {
		case <-loading:
		case <-ctx.Done():
		}
	}
	return ctx.Err()
}

// wouldDelay reports whether a query would have to wait long for the index.
func (c *cache) wouldDelay() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.loading != nil || c.tooLarge && c.index == nil
}

// currentIndex returns an index that is at least as new as tx. The caller holds the lock.
func (s *Service) currentIndex(ctx context.Context, tx domain.Tx) (*index, error) {
	tx = domain.UnguardedTx(tx)
	if s.catchUp(tx) {
		return s.cache.index, nil
	}
	x, tracker := newIndex(), rowcache.Track(tx)
	x.follower.Begin(tx)
	err := stored.AllIDs(tx, table.Cases, func(owner, _ string) (bool, error) {
		s.readCase(tracker, x, domain.CaseID(owner))
		return true, nil // goes on for a user who has left, or an impatient one would never get an index
	})
	if err == nil {
		s.cache.index = x
	}
	return x, errors.Join(err, ctx.Err())
}

// catchUp reads the stale cases again. It drops the index if all are.
func (s *Service) catchUp(tx domain.Tx) (ok bool) {
	x := s.cache.index
	if x == nil {
		return false
	}
	stale, all := x.follower.Stale(tx, time.Time{})
	if all {
		s.cache.index = nil
		return false
	}
	var ids []domain.CaseID
	for _, key := range stale {
		ids = append(ids, domain.CaseID(key.Owner))
	}
	if known := x.bitmapOf(ids); !known.IsEmpty() {
		x.clear(known)
	}
	tracker := rowcache.Track(tx)
	for _, id := range ids {
		s.readCase(tracker, x, id)
	}
	return true
}

// readCase lets the list work without a damaged case. Answers then say that they are partial.
func (s *Service) readCase(tx *rowcache.Tracker, x *index, id domain.CaseID) {
	delete(x.unreadable, id)
	err := x.follower.Derive(tx, rowcache.Key{Owner: string(id)}, func() error {
		c, err := domain.CaseOf(tx, id)
		if errors.Is(err, domain.NotFound) {
			delete(x.positions, keyOf(id))
			return nil
		}
		if err != nil {
			return err
		}
		sum, err := s.summarize(tx, c)
		if err == nil {
			x.add(sum)
		}
		return err
	})
	if err != nil {
		x.unreadable[id] = true
	}
}

// Refresh updates the index, if there is one. Call it after an erasure, and now and then: the store remembers only
// its latest writes.
func (s *Service) Refresh() {
	_ = s.cfg.Store.View(func(tx domain.Tx) error { // the next request is told of a store that fails
		s.cache.mu.Lock()
		defer s.cache.mu.Unlock()
		s.catchUp(tx)
		return nil
	})
}
