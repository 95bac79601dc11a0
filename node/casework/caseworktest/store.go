// Package caseworktest provides an in-memory casework.Store for unit tests.
//
// It is for tests only, and promises what node/store does: one writer, nothing
// of a failed transaction kept, views that stay as they were.
package caseworktest

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"

	"serasi/node/casework"
	"serasi/node/casework/table"
)

// Key is where a row stands.
type Key struct {
	Table     table.Name
	Owner, ID string
}

// Store is a casework.Store in a map, its rows as JSON. The zero value is empty.
type Store struct {
	Fail func() error // asked at each commit; nil: never fails. Not changed while in use
	// Wrote is told of each row that was written or removed; nil: nobody. Not changed
	// while in use.
	Wrote func(t table.Name, owner, id string)

	writing sync.Mutex // held by the one Update that runs
	mu      sync.Mutex // guards rows
	rows    map[Key][]byte
}

// Rows returns a copy of all rows.
func (s *Store) Rows() map[Key][]byte {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.rows == nil {
		return map[Key][]byte{}
	}
	return maps.Clone(s.rows)
}

// Count returns how many rows a table has.
func (s *Store) Count(t table.Name) (n int) {
	for k := range s.Rows() {
		if k.Table == t {
			n++
		}
	}
	return n
}

// Holds reports whether a row of a table contains text.
func (s *Store) Holds(t table.Name, text string) bool {
	for k, v := range s.Rows() {
		if k.Table == t && strings.Contains(string(v), text) {
			return true
		}
	}
	return false
}

// Drop removes rows outside any transaction, without calling Wrote.
func (s *Store) Drop(which func(Key) bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	maps.DeleteFunc(s.rows, func(k Key, _ []byte) bool { return which(k) })
}

// Update runs f in a transaction of its own.
func (s *Store) Update(ctx context.Context, f func(casework.Tx) error) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	if err := ctx.Err(); err != nil {
		return err
	}
	x := &tx{rows: s.Rows(), wrote: s.Wrote}
	if err := f(x); err != nil {
		return err
	}
	if s.Fail != nil {
		if err := s.Fail(); err != nil {
			return err
		}
	}
	s.mu.Lock()
	s.rows = x.rows
	s.mu.Unlock()
	for _, after := range x.after {
		after()
	}
	return nil
}

// View runs f on the rows as they are now. What f writes is refused.
func (s *Store) View(f func(casework.Tx) error) error {
	return f(&tx{rows: s.Rows(), view: true})
}

type tx struct {
	rows  map[Key][]byte
	after []func()
	wrote func(table.Name, string, string)
	view  bool
}

func (x *tx) Get(t table.Name, owner, id string, into any) (bool, error) {
	b, ok := x.rows[Key{t, owner, id}]
	if !ok {
		return false, nil
	}
	return true, json.Unmarshal(b, into)
}

var errView = errors.New("a view writes")

func (x *tx) Put(t table.Name, owner, id string, v any) error {
	if x.view {
		return errView
	}
	if err := t.AdmitsRow(owner, id); err != nil {
		return err
	}
	b, err := json.Marshal(v)
	x.rows[Key{t, owner, id}] = b
	x.tell(t, owner, id)
	return err
}

func (x *tx) Delete(t table.Name, owner, id string) error {
	if x.view {
		return errView
	}
	delete(x.rows, Key{t, owner, id})
	x.tell(t, owner, id)
	return nil
}

func (x *tx) tell(t table.Name, owner, id string) {
	if x.wrote != nil {
		x.After(func() { x.wrote(t, owner, id) })
	}
}

func (x *tx) Each(t table.Name, owner, from string, f func(string, func(any) error) (bool, error)) error {
	return x.walk(func(k Key) bool { return k.Table == t && k.Owner == owner && k.ID >= from }, func(_, id string, decode func(any) error) (bool, error) {
		return f(id, decode)
	})
}

func (x *tx) All(t table.Name, f func(string, string, func(any) error) (bool, error)) error {
	return x.walk(func(k Key) bool { return k.Table == t }, f)
}

func (x *tx) walk(want func(Key) bool, f func(string, string, func(any) error) (bool, error)) error {
	var keys []Key
	for k := range x.rows {
		if want(k) {
			keys = append(keys, k)
		}
	}
	slices.SortFunc(keys, func(a, b Key) int { return cmp.Or(cmp.Compare(a.Owner, b.Owner), cmp.Compare(a.ID, b.ID)) })
	for _, k := range keys {
		more, err := f(k.Owner, k.ID, func(into any) error { return json.Unmarshal(x.rows[k], into) })
		if err != nil || !more {
			return err
		}
	}
	return nil
}

func (x *tx) Last(t table.Name, owner string) (string, error) {
	last := ""
	for k := range x.rows {
		if k.Table == t && k.Owner == owner {
			last = max(last, k.ID)
		}
	}
	return last, nil
}

func (x *tx) After(f func()) { x.after = append(x.after, f) }
