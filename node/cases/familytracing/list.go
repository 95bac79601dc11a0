package familytracing

import (
	"bytes"
	"context"
	"hash/maphash"
	"maps"
	"slices"
	"sync"
	"time"

	"serasi/node/cases/familytracing/oprf"
	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// A list has the tags of the cases that may be found. It is in memory only and never leaves. Each tag takes a
// multiplication on the curve, so it is made once for a key, in the background, and then follows what is written.
type list struct {
	// Only Match uses these.
	seed []byte
	key  *oprf.Key
	salt maphash.Seed

	follower rowcache.Follower

	mu    sync.Mutex // guards cases
	cases map[domain.CaseID]listed
}

type listed struct {
	of   uint64 // a hash of the keys, which are not evaluated again while they stay
	tags []oprf.Tag
}

// casesPerView keeps each view short.
const casesPerView = 200

func (l *list) drop(ids ...domain.CaseID) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, id := range ids {
		delete(l.cases, id)
	}
}

func (l *list) find(tags []oprf.Tag) (ids []domain.CaseID) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for id, one := range l.cases {
		if slices.ContainsFunc(one.tags, func(t oprf.Tag) bool { return slices.Contains(tags, t) }) {
			ids = append(ids, id)
		}
	}
	return ids
}

// catchUp reads the cases whose rows have changed, or all.
func (l *list) catchUp(ctx context.Context, store domain.Store, kept storedKey) (err error) {
	defer func() {
		if err != nil {
			l.follower.Reset()
		}
	}()
	if err := l.useKey(kept); err != nil {
		return err
	}
	stale, err := stored.In(store.View, l.staleCases)
	if err != nil {
		return err
	}
	for some := range slices.Chunk(stale, casesPerView) {
		keys := map[domain.CaseID][]key{}
		err := store.View(func(tx domain.Tx) error {
			tracker := rowcache.Track(tx)
			for _, one := range some {
				id := domain.CaseID(one.Owner)
				l.follower.Note(tx, one, tracker.Run(one, func() { keys[id] = readKeys(tracker, id) }))
			}
			return ctx.Err()
		})
		if err != nil {
			return err
		}
		for id, of := range keys {
			if err := l.put(id, of); err != nil {
				return err
			}
		}
	}
	return nil
}

func (l *list) isFor(stored storedKey) bool { return l.key != nil && bytes.Equal(l.seed, stored.Seed) }

// useKey empties the list if its tags were made with another key.
func (l *list) useKey(stored storedKey) (err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.isFor(stored) {
		return nil
	}
	l.seed, l.salt, l.cases = stored.Seed, maphash.MakeSeed(), map[domain.CaseID]listed{}
	l.follower.Reset()
	l.key, err = stored.derive()
	return err
}

func (l *list) staleCases(tx domain.Tx) ([]rowcache.Key, error) {
	stale, all := l.follower.Stale(tx, time.Time{})
	if !all {
		return stale, nil
	}
	exists := map[domain.CaseID]bool{}
	err := stored.AllIDs(tx, table.Cases, func(owner, _ string) (bool, error) {
		stale, exists[domain.CaseID(owner)] = append(stale, rowcache.Key{Owner: owner}), true
		return true, nil
	})
	l.mu.Lock()
	defer l.mu.Unlock()
	maps.DeleteFunc(l.cases, func(id domain.CaseID, _ listed) bool { return !exists[id] })
	return stale, err
}

// readKeys returns the keys of a case. A case that is gone or does not open has none, and keeps no other from being found.
func readKeys(tx domain.Tx, id domain.CaseID) []key {
	c, err := domain.CaseOf(tx, id)
	if err != nil {
		return nil
	}
	if obstacle, err := obstacleOf(tx, c); obstacle != "" || err != nil {
		return nil
	}
	p, err := domain.PersonOf(tx, c)
	if err != nil {
		return nil
	}
	return listedKeys(p)
}

func (l *list) put(id domain.CaseID, keys []key) error {
	if len(keys) == 0 {
		l.drop(id)
		return nil
	}
	now := listed{of: maphash.String(l.salt, domain.JoinCodes(keys))}
	l.mu.Lock()
	was := l.cases[id]
	l.mu.Unlock()
	if was.of == now.of {
		return nil
	}
	for _, k := range keys {
		output, err := l.key.Output([]byte(k))
		if err != nil {
			return err
		}
		now.tags = append(now.tags, output.Tag())
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.cases[id] = now
	return nil
}
