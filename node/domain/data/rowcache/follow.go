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
	Version(t table.Name, owner string) (version [2]uint64, isKnown bool)
}

// noHistory is the History of a transaction that has none.
type noHistory struct{}

func (noHistory) Moment() uint64                                             { return 0 }
func (noHistory) WrittenSince(table.Name, uint64, func(string, string)) bool { return false }
func (noHistory) UnchangedSince(table.Name, uint64) bool                     { return false }
func (noHistory) Version(table.Name, string) ([2]uint64, bool)               { return [2]uint64{}, false }

func historyOf(tx domain.Tx) History {
	if h, ok := tx.(History); ok {
		return h
	}
	return noHistory{}
}

// A Moment counts the commits of an open store. Zero is no moment.
type Moment uint64

// MomentOf returns the moment that tx shows. It is zero for an update, whose rows may yet be taken
// back, and for a store without a history. Nothing that was read in such a transaction may be kept.
func MomentOf(tx domain.Tx) Moment { return Moment(historyOf(tx).Moment()) }

// Written calls f for each row of t that was written or removed after m, up to the moment of tx, and perhaps for a few
// more. An empty id stands for all rows of an erased owner. If the result is false, the store no longer knows
// them all, and the caller must read the whole table.
func (m Moment) Written(tx domain.Tx, t table.Name, f func(owner, id string)) (complete bool) {
	return historyOf(tx).WrittenSince(t, uint64(m), f) && m != 0
}

// A Basis is the tables that one result was made of, and the moment at which they were read. It suits a result that reads
// many owners, and is cheap enough to be made again after any write to those tables.
type Basis struct {
	moment Moment
	tables []table.Name
}

// Holds reports whether the result is at least as new as what tx shows.
func (b Basis) Holds(tx domain.Tx) bool {
	now := MomentOf(tx)
	if b.moment == 0 || now == 0 {
		return false
	}
	for _, t := range b.tables {
		if now > b.moment && !historyOf(tx).UnchangedSince(t, uint64(b.moment)) {
			return false
		}
	}
	return true
}
