// Package rowcache maintains a feature's in-memory cache of values derived from rows, and rereads only the rows
// that changed. The feature catches up inside the view of whoever asks, so an answer is never older than that
// view.
package rowcache

import (
	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

// History is what a view of node/platform/store offers beyond domain.Tx.
type History interface {
	Moment() uint64
	WrittenSince(t table.Name, moment uint64, f func(owner, id string)) bool
	UnchangedSince(t table.Name, moment uint64) bool
}

// A Moment counts the commits of an open store. Zero is no moment.
type Moment uint64

// MomentOf returns the moment that tx shows. It is zero for an update, whose rows may yet be taken
// back, and for a store without a history. Nothing that was read in such a transaction may be kept.
func MomentOf(tx domain.Tx) Moment {
	if h, ok := tx.(History); ok {
		return Moment(h.Moment())
	}
	return 0
}

// Written calls f for each row of t that was written or removed after m, up to the moment of tx. An
// empty id stands for all rows of an erased owner. If the result is false, the store no longer knows
// them all, and the caller must read the whole table.
func (m Moment) Written(tx domain.Tx, t table.Name, f func(owner, id string)) (complete bool) {
	h, ok := tx.(History)
	return ok && h.WrittenSince(t, uint64(m), f) && m != 0
}

// Reads is a transaction that notes which tables are read through it.
type Reads struct {
	domain.Tx
	tables map[table.Name]bool
}

// Noting wraps tx.
func Noting(tx domain.Tx) Reads { return Reads{tx, map[table.Name]bool{}} }

func (r Reads) Get(t table.Name, owner, id string, into any) (bool, error) {
	r.tables[t] = true
	return r.Tx.Get(t, owner, id, into)
}

func (r Reads) Each(t table.Name, owner, from string, f func(string, func(any) error) (bool, error)) error {
	r.tables[t] = true
	return r.Tx.Each(t, owner, from, f)
}

func (r Reads) All(t table.Name, f func(string, string, func(any) error) (bool, error)) error {
	r.tables[t] = true
	return r.Tx.All(t, f)
}

func (r Reads) Last(t table.Name, owner string) (string, error) {
	r.tables[t] = true
	return r.Tx.Last(t, owner)
}

// A Basis is the tables that a result was made of, and the moment at which they were read.
type Basis struct {
	moment Moment
	tables []table.Name
}

// Basis returns the tables read so far, and those that the caller read in another way.
func (r Reads) Basis(more ...table.Name) Basis {
	b := Basis{MomentOf(r.Tx), more}
	for t := range r.tables {
		b.tables = append(b.tables, t)
	}
	return b
}

// Holds reports whether the result is at least as new as what tx shows.
func (b Basis) Holds(tx domain.Tx) bool {
	h, ok := tx.(History)
	if !ok || b.moment == 0 || h.Moment() == 0 {
		return false
	}
	for _, t := range b.tables {
		if MomentOf(tx) > b.moment && !h.UnchangedSince(t, uint64(b.moment)) {
			return false
		}
	}
	return true
}
