// Package domaintest provides an in-memory domain.Store for unit tests.
//
// It is for tests only, and promises what node/platform/store does: one writer, nothing
// of a failed transaction kept, views that stay as they were.
package domaintest

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"strings"
	"sync"

	"github.com/tidwall/btree"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/data/writehook"
)

// Key is where a row stands.
type Key struct {
	Table     table.Name
	Owner, ID string
}

type row struct {
	Key
	value []byte
}

func (r row) less(other row) bool {
	if r.Table != other.Table {
		return r.Table < other.Table
	}
	return cmp.Or(strings.Compare(r.Owner, other.Owner), strings.Compare(r.ID, other.ID)) < 0
}

// A tree is a btree.BTreeG. As the type of a field, that would be compiled again in every test that has a Store.
type tree interface {
	Get(row) (row, bool)
	Set(row) (row, bool)
	Delete(row) (row, bool)
	Ascend(from row, yield func(row) bool)
	Scan(yield func(row) bool)
}

// Store is a domain.Store in memory, its rows as JSON. The zero value is empty.
type Store struct {
	Fail func() error // asked at each commit; nil: never fails. Not changed while in use
	// Wrote is told of each row that was written or removed; nil: nobody. Not changed
	// while in use.
	Wrote func(t table.Name, owner, id string)

	writing sync.Mutex // held by the one Update that runs
	mu      sync.Mutex // guards those below
	rows    tree

	keepsHistory bool
	writes       []Key // all since KeepHistory, in order
}

// snapshot returns the rows as they are now, and copies only those that either side changes later.
func (s *Store) snapshot() tree {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.cloneRows()
}

func (s *Store) cloneRows() tree {
	if s.rows == nil {
		s.rows = btree.NewBTreeG(row.less)
	}
	return s.rows.(*btree.BTreeG[row]).Copy()
}

// Rows returns a copy of all rows.
func (s *Store) Rows() map[Key][]byte {
	all := map[Key][]byte{}
	s.snapshot().Scan(func(r row) bool {
		all[r.Key] = r.value
		return true
	})
	return all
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
	all := s.Rows()
	s.mu.Lock()
	defer s.mu.Unlock()
	for k := range all {
		if which(k) {
			s.rows.Delete(row{Key: k})
			s.noteWrites(k)
		}
	}
}

// Update runs f in a transaction of its own.
func (s *Store) Update(ctx context.Context, f func(domain.Tx) error) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	if err := ctx.Err(); err != nil {
		return err
	}
	x := &tx{rows: s.snapshot(), wrote: s.Wrote}
	if err := writehook.Accompany(ctx, f)(x); err != nil {
		return err
	}
	if s.Fail != nil {
		if err := s.Fail(); err != nil {
			return err
		}
	}
	s.mu.Lock()
	s.rows = x.rows
	s.noteWrites(x.writes...)
	s.mu.Unlock()
	for _, after := range x.after {
		after()
	}
	return nil
}

// View runs f on the rows as they are now. What f writes is refused.
func (s *Store) View(f func(domain.Tx) error) error {
	s.mu.Lock()
	x := &tx{rows: s.cloneRows(), view: true, writes: s.writes}
	keepsHistory := s.keepsHistory
	s.mu.Unlock()
	if keepsHistory {
		return f(viewWithHistory{x})
	}
	return f(x)
}

type tx struct {
	rows  tree
	after []func()
	wrote func(table.Name, string, string)
	view  bool

	writes []Key // of an update: its own; of a view: all before it
}

func (x *tx) Get(t table.Name, owner, id string, into any) (bool, error) {
	r, ok := x.rows.Get(row{Key: Key{t, owner, id}})
	if !ok {
		return false, nil
	}
	return true, json.Unmarshal(r.value, into)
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
	x.rows.Set(row{Key{t, owner, id}, b})
	x.tell(t, owner, id)
	return err
}

func (x *tx) Delete(t table.Name, owner, id string) error {
	if x.view {
		return errView
	}
	x.rows.Delete(row{Key: Key{t, owner, id}})
	x.tell(t, owner, id)
	return nil
}

func (x *tx) tell(t table.Name, owner, id string) {
	x.writes = append(x.writes, Key{t, owner, id})
	if x.wrote != nil {
		x.After(func() { x.wrote(t, owner, id) })
	}
}

func (x *tx) Each(t table.Name, owner, from string, f func(string, func(any) error) (bool, error)) error {
	return x.walk(x.keysOf(t, owner, from), func(_, id string, decode func(any) error) (bool, error) {
		return f(id, decode)
	})
}

func (x *tx) All(t table.Name, f func(string, string, func(any) error) (bool, error)) error {
	return x.walk(x.keysFrom(Key{Table: t}, func(k Key) bool { return k.Table == t }), f)
}

func (x *tx) keysOf(t table.Name, owner, from string) []Key {
	return x.keysFrom(Key{t, owner, from}, func(k Key) bool { return k.Table == t && k.Owner == owner })
}

func (x *tx) keysFrom(first Key, while func(Key) bool) (keys []Key) {
	x.rows.Ascend(row{Key: first}, func(r row) bool {
		if !while(r.Key) {
			return false
		}
		keys = append(keys, r.Key)
		return true
	})
	return keys
}

// walk takes a list of keys, because f may write to the tree.
func (x *tx) walk(keys []Key, f func(string, string, func(any) error) (bool, error)) error {
	for _, k := range keys {
		more, err := f(k.Owner, k.ID, func(into any) error {
			r, _ := x.rows.Get(row{Key: k})
			return json.Unmarshal(r.value, into)
		})
		if err != nil || !more {
			return err
		}
	}
	return nil
}

func (x *tx) Last(t table.Name, owner string) (string, error) {
	keys := x.keysOf(t, owner, "")
	if len(keys) == 0 {
		return "", nil
	}
	return keys[len(keys)-1].ID, nil
}

func (x *tx) After(f func()) { x.after = append(x.after, f) }
