package rowcache

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// A Tracker is a transaction that notes which rows are read through it. One goroutine may use it.
type Tracker struct {
	domain.Tx
	History

	key     Key // of the value that is being derived
	own     tableSet
	ranges  []Range // those that all values share come first
	noted   map[Range]struct{}
	expires int64
	encoded []byte
	last    string // the others of the previous Reads, which the next one usually repeats
}

// Track wraps tx.
func Track(tx domain.Tx) *Tracker {
	return &Tracker{Tx: tx, History: historyOf(tx), noted: map[Range]struct{}{}}
}

// Run returns what derive reads for the value of key, together with all that was read outside Run before. Calls must not be nested.
func (tx *Tracker) Run(key Key, derive func()) Reads {
	shared, sharedExpiry := len(tx.ranges), tx.expires
	tx.key, tx.own = key, tableSet{}
	if key.Table != "" && key.Owner != domain.NodeOwner { // an erasure names only the owner
		tx.note(Range{key.Table, key.Owner, key.ID})
	}
	derive()
	tx.encoded = tx.encoded[:0]
	for _, r := range tx.ranges {
		tx.encoded = appendRange(tx.encoded, r)
	}
	if tx.last != string(tx.encoded) {
		tx.last = string(tx.encoded)
	}
	reads := Reads{tx.own, tx.last, tx.expires}
	for _, r := range tx.ranges[shared:] {
		delete(tx.noted, r)
	}
	tx.key, tx.ranges, tx.expires = Key{}, tx.ranges[:shared], sharedExpiry
	return reads
}

// Expires says that the value which is being derived through tx is true only before a time. The earliest time counts, and a zero
// time is none. It does nothing unless tx is a Tracker.
func Expires(tx domain.Tx, at time.Time) {
	const latest = 7e9 // in Unix seconds, which nanoseconds can still count
	tracker, ok := tx.(*Tracker)
	if !ok || at.IsZero() || at.Unix() > latest {
		return
	}
	expires := int64(1)
	if at.Unix() > 0 {
		expires = at.UnixNano()
	}
	if tracker.expires == 0 || expires < tracker.expires {
		tracker.expires = expires
	}
}

// Basis returns the tables that were read outside Run.
func (tx *Tracker) Basis() Basis {
	b := Basis{moment: Moment(tx.Moment())}
	for _, r := range tx.ranges {
		if !slices.Contains(b.tables, r.Table) {
			b.tables = append(b.tables, r.Table)
		}
	}
	return b
}

// Include notes the tables of a kept result that the computation uses in place of reading them.
func (tx *Tracker) Include(b Basis) {
	for _, t := range b.tables {
		tx.note(Range{Table: t, Owner: AnyOwner})
	}
}

func (tx *Tracker) note(r Range) {
	if r.Owner == tx.key.Owner && tx.key.isOfOwner() && tx.own.add(r.Table) {
		return
	}
	if _, known := tx.noted[r]; !known {
		tx.noted[r] = struct{}{}
		tx.ranges = append(tx.ranges, r)
	}
}

// Get is that of domain.Tx.
func (tx *Tracker) Get(t table.Name, owner, id string, into any) (bool, error) {
	tx.note(Range{t, owner, id})
	return tx.Tx.Get(t, owner, id, into)
}

// EachWithPrefix is that of stored.PrefixTx.
func (tx *Tracker) EachWithPrefix(t table.Name, owner, prefix string, f func(string, func(any) error) (bool, error)) error {
	tx.note(Range{t, owner, prefix})
	return tx.Tx.Each(t, owner, prefix, f)
}

var _ stored.PrefixTx = (*Tracker)(nil)

// Each is that of domain.Tx. If f stops the scan, only the ids between from and that row matter, and they share a prefix.
func (tx *Tracker) Each(t table.Name, owner, from string, f func(string, func(any) error) (bool, error)) error {
	if from == "" {
		return tx.EachWithPrefix(t, owner, "", f)
	}
	shared := 0
	err := tx.Tx.Each(t, owner, from, func(id string, decode func(any) error) (bool, error) {
		more, err := f(id, decode)
		for !more && shared < min(len(from), len(id)) && from[shared] == id[shared] {
			shared++
		}
		return more, err
	})
	tx.note(Range{t, owner, from[:shared]})
	return err
}

// Last is that of domain.Tx.
func (tx *Tracker) Last(t table.Name, owner string) (string, error) {
	tx.note(Range{Table: t, Owner: owner})
	return tx.Tx.Last(t, owner)
}

// All is that of domain.Tx.
func (tx *Tracker) All(t table.Name, f func(string, string, func(any) error) (bool, error)) error {
	tx.note(Range{Table: t, Owner: AnyOwner})
	return tx.Tx.All(t, f)
}

// Version is that of History. Whoever knows the version may skip the rows, and still depends on them.
func (tx *Tracker) Version(t table.Name, owner string) (version [2]uint64, isKnown bool) {
	tx.note(Range{Table: t, Owner: owner})
	return tx.History.Version(t, owner)
}
