package caselist

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"

	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/table"
)

// sourceTables are all tables that a summary is made of.
var sourceTables = []table.Name{
	table.Cases, table.Persons, table.Steps, table.Decisions, table.Services, table.Stays, table.FormSheets, table.FormAnswers,
	table.Provisions, table.FormsThere,
}

// preloadUpTo bounds the memory of an idle node. With more cases, the first query builds the index.
const preloadUpTo = 250_000

// A cache keeps the index between requests.
type cache struct {
	mu       sync.Mutex // guards all below, and the index while a request uses it
	index    *index     // nil until it is loaded or first needed
	moment   rowcache.Moment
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
	x := newIndex()
	err := tx.All(table.Cases, func(owner, _ string, _ func(any) error) (bool, error) {
		s.readCase(tx, x, domain.CaseID(owner))
		return true, nil // goes on for a user who has left, or an impatient one would never get an index
	})
	if err == nil {
		s.cache.index, s.cache.moment = x, rowcache.MomentOf(tx)
	}
	return x, errors.Join(err, ctx.Err())
}

// catchUp reads the changed cases again. It drops the index if the store no longer knows which they are.
func (s *Service) catchUp(tx domain.Tx) (ok bool) {
	c, now := &s.cache, rowcache.MomentOf(tx)
	if c.index != nil && now != 0 && now < c.moment {
		return true
	}
	changed, complete := changedSince(tx, c.moment)
	if !complete || c.index == nil {
		c.index = nil
		return false
	}
	c.moment = now
	if len(changed) == 0 {
		return true
	}
	// The cases of a person share facts, and a new case is not yet among the links of the earlier ones.
	related := c.index.relatedTo(changed)
	s.readAgain(tx, changed)
	maps.Copy(related, c.index.relatedTo(changed))
	s.readAgain(tx, related)
	return true
}

// changedSince also makes the store remember later writes.
func changedSince(tx domain.Tx, moment rowcache.Moment) (changed map[domain.CaseID]bool, complete bool) {
	changed, complete = map[domain.CaseID]bool{}, true
	for _, t := range sourceTables {
		known := moment.Written(tx, t, func(owner, _ string) { changed[domain.CaseID(owner)] = true })
		complete = complete && known
	}
	delete(changed, domain.NodeOwner)
	published := false // a new version of a form can change the level of answers in any case
	known := moment.Written(tx, table.Forms, func(_, _ string) { published = true })
	return changed, complete && known && !published
}

func (x *index) relatedTo(ids map[domain.CaseID]bool) map[domain.CaseID]bool {
	related := map[domain.CaseID]bool{}
	for id := range ids {
		if n, known := x.positions[keyOf(id)]; known {
			for _, other := range x.links[n].others {
				related[other] = true
			}
		}
	}
	maps.DeleteFunc(related, func(id domain.CaseID, _ bool) bool { return ids[id] })
	return related
}

func (s *Service) readAgain(tx domain.Tx, ids map[domain.CaseID]bool) {
	x := s.cache.index
	if known := x.bitmapOf(slices.Collect(maps.Keys(ids))); !known.IsEmpty() {
		x.clear(known)
	}
	for id := range ids {
		s.readCase(tx, x, id)
	}
}

// readCase lets the list work without a damaged case. Answers then say that they are partial.
func (s *Service) readCase(tx domain.Tx, x *index, id domain.CaseID) {
	delete(x.unreadable, id)
	c, err := domain.CaseOf(tx, id)
	if errors.Is(err, domain.NotFound) {
		delete(x.positions, keyOf(id))
		return
	}
	var sum *summary
	if err == nil {
		sum, err = s.summarize(tx, c)
	}
	if err != nil {
		x.unreadable[id] = true
		return
	}
	x.add(sum)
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
