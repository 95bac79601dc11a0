package familytracing

import (
	"bytes"
	"context"
	"errors"
	"hash/maphash"
	"maps"
	"slices"
	"sync"

	"serasi/node/cases/familytracing/oprf"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

// A list has the tags of the cases that may be found. It is in memory only and never leaves. Each tag takes a
// multiplication on the curve, so it is made once for a key, in the background, and then follows what is written.
type list struct {
	// Only Match uses these.
	seed []byte
	key  *oprf.Key
	salt maphash.Seed

	mu      sync.Mutex // guards those below
	cases   map[domain.CaseID]listed
	touched map[domain.CaseID]bool // nil: all are
}

type listed struct {
	of   uint64 // a hash of the keys, which are not evaluated again while they stay
	tags []oprf.Tag
}

// casesPerView keeps each view short.
const casesPerView = 200

// touch has a case read again before the next look-up.
func (l *list) touch(id domain.CaseID) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.touched != nil {
		l.touched[id] = true
	}
}

// touchAll is for what no write tells of, such as a restriction that has gone with an erased case.
func (l *list) touchAll() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.touched = nil
}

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

// catchUp reads the cases that were touched, or all.
func (l *list) catchUp(ctx context.Context, store domain.Store, stored storedKey) (err error) {
	ids, all, err := l.takeTouched(stored)
	defer func() {
		if err != nil {
			l.touchAll()
		}
	}()
	if err == nil && all {
		err = store.View(func(tx domain.Tx) error {
			return tx.All(table.Cases, func(owner, _ string, _ func(any) error) (bool, error) {
				ids[domain.CaseID(owner)] = true
				return true, nil
			})
		})
	}
	for some := range slices.Chunk(slices.Collect(maps.Keys(ids)), casesPerView) {
		if err = errors.Join(err, ctx.Err()); err != nil {
			break
		}
		keys := map[domain.CaseID][]key{}
		err = store.View(func(tx domain.Tx) error {
			for _, id := range some {
				readKeys(tx, id, keys)
			}
			return nil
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
	return err
}

func (l *list) isFor(stored storedKey) bool { return l.key != nil && bytes.Equal(l.seed, stored.Seed) }

func (l *list) takeTouched(stored storedKey) (ids map[domain.CaseID]bool, all bool, err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.isFor(stored) {
		if l.key, err = stored.derive(); err != nil {
			return nil, false, err
		}
		l.seed, l.salt, l.cases, l.touched = stored.Seed, maphash.MakeSeed(), map[domain.CaseID]listed{}, nil
	}
	ids, all, l.touched = l.touched, l.touched == nil, map[domain.CaseID]bool{}
	if all {
		ids = map[domain.CaseID]bool{}
		for id := range l.cases {
			ids[id] = true
		}
	}
	return ids, all, nil
}

// readKeys adds the keys of a case and of the person's other cases, whose standing it may have changed.
// A case that is gone or does not open has none, and keeps no other from being found.
func readKeys(tx domain.Tx, id domain.CaseID, keys map[domain.CaseID][]key) {
	keys[id] = nil
	c, err := domain.CaseOf(tx, id)
	if err != nil {
		return
	}
	all, _ := domain.CasesIncludingConfidential(tx, c)
	for _, one := range all {
		keys[one.ID] = nil
		if obstacle, err := obstacleOf(tx, one); obstacle != "" || err != nil {
			continue
		}
		if p, err := domain.PersonOf(tx, one); err == nil {
			keys[one.ID] = listedKeys(p)
		}
	}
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
