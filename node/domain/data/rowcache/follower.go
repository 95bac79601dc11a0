package rowcache

import (
	"cmp"
	"hash/maphash"
	"maps"
	"math"
	"slices"
	"strings"
	"sync"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

// mostReaders is how many values are remembered as readers of the same rows. A write to rows that more have read, such as
// the calendar, makes all values stale.
const mostReaders = 1024

// A Follower knows what each value of one cache was derived from, and which values are stale. It keeps nothing for a value that
// has read only its owner's rows, rows named after its owner, and rows that most values read.
// Many goroutines may use it.
//
// It errs only towards deriving a value again: once any value has read its owner's rows in a table, a write there makes the
// value of the written owner stale. So Stale also names keys that have no value.
type Follower struct {
	// Owners is the table whose rows give their owner a value, usually table.Cases. It may be empty.
	Owners table.Name
	// Rows are the tables in which each row has a value of its own.
	Rows []table.Name

	mu     sync.Mutex // guards all below
	seen   Moment     // of the last call of Begin or Stale; zero: all values are stale
	newest Moment     // no table is followed from a later moment
	store  uint64     // whose moments these are
	tables map[table.Name]*followedTable
	own    tableSet        // in which values have read their owner's rows
	others readers         // by owner, of the rows of any owner but the node and their own
	common map[string]bool // the others of Reads that need no note, since all of them have too many readers

	outdated  map[Key]struct{}
	expires   map[Key]int64
	earliest  int64 // no value expires before
	lastClock int64
}

// A followedTable says who has read one table.
type followedTable struct {
	since    Moment // writes up to here are in all values, or have made them stale
	byOwner  bool   // values have read their owner's rows
	byRow    bool   // it is one of Rows
	byOthers bool   // values have read the rows of another owner

	ranges  readers // by prefix of the node's rows, and under AnyOwner for the whole table
	lengths []int   // of those prefixes
	named   []idPattern
}

// An idPattern stands for the rows of the node that are named after the owner whose value has read them. It saves a note for each owner.
type idPattern struct {
	before      string
	ownerLength int
}

// readers lists the values that have read some rows, under a hash of their name. An empty list stands for more than mostReaders.
type readers map[uint64][]Key

var seed = maphash.MakeSeed()

// add reports whether the rows have too many readers.
func (r readers) add(name string, key Key) (isCommon bool) {
	hash := maphash.String(seed, name)
	list, known := r[hash]
	wasCommon := known && list == nil
	if wasCommon || len(list) == mostReaders {
		r[hash] = nil
		return true
	}
	if !slices.Contains(list, key) {
		r[hash] = append(list, key)
	}
	return false
}

// take moves the readers of some rows into stale. It reports whether they are too many to be known.
func (r readers) take(hash uint64, stale map[Key]struct{}) (isCommon bool) {
	list, known := r[hash]
	for _, key := range list {
		stale[key] = struct{}{}
	}
	delete(r, hash)
	return known && list == nil
}

// Begin forgets all values. The caller then derives each of them, in tx or in later views.
func (f *Follower) Begin(tx domain.Tx) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.begin(tx)
}

func (f *Follower) begin(tx domain.Tx) {
	f.seen, f.newest, f.store = MomentOf(tx), 0, storeOf(tx)
	f.tables, f.own, f.others, f.common = map[table.Name]*followedTable{}, tableSet{}, readers{}, map[string]bool{}
	f.outdated, f.expires, f.earliest = map[Key]struct{}{}, map[Key]int64{}, math.MaxInt64
	if f.Owners != "" {
		f.follow(tx, f.Owners).byOwner = true
	}
	for _, t := range f.Rows {
		f.follow(tx, t).byRow = true
	}
}

// storeOf tells one open store from another, such as a restored one, whose moments begin anew.
func storeOf(tx domain.Tx) uint64 {
	if tracker, ok := tx.(*Tracker); ok {
		tx = tracker.Tx // asking is no read
	}
	version, _ := historyOf(tx).Version(table.Settings, domain.NodeOwner)
	return version[0]
}

// follow makes sure that the writes to t after the moment of tx are looked at.
func (f *Follower) follow(tx domain.Tx, t table.Name) *followedTable {
	now, followed := MomentOf(tx), f.tables[t]
	if followed == nil {
		followed = &followedTable{since: now, ranges: readers{}}
		f.tables[t], f.newest = followed, max(f.newest, now)
		now.Written(tx, t, func(_, _ string) {}) // the store remembers the writes to a table once somebody has asked
	}
	followed.since = min(followed.since, now)
	return followed
}

// Derive calls derive, which computes the value of key through tx, and notes what it reads, also if it fails.
func (f *Follower) Derive(tx *Tracker, key Key, derive func() error) (err error) {
	f.Note(tx, key, tx.Run(key, func() { err = derive() }))
	return err
}

// Note says that the value of key is true in tx, and was derived from reads. After an update, all values are stale.
func (f *Follower) Note(tx domain.Tx, key Key, reads Reads) {
	f.mu.Lock()
	defer f.mu.Unlock()
	now := MomentOf(tx)
	if now == 0 || f.seen == 0 {
		f.seen = 0
		return
	}
	delete(f.expires, key)
	if reads.expires != 0 {
		f.expires[key], f.earliest = reads.expires, min(f.earliest, reads.expires)
	}
	isOldView := now < f.newest
	if isOldView || !f.own.covers(reads.own) {
		for t := range reads.own.all {
			f.own.add(t)
			f.follow(tx, t).byOwner = true
		}
	}
	if isOldView || !f.common[reads.others] {
		f.noteOthers(tx, key, reads)
	}
}

func (f *Follower) noteOthers(tx domain.Tx, key Key, reads Reads) {
	allCommon := true
	for r := range reads.Others {
		t, isCommon := f.follow(tx, r.Table), false
		namesOwner := key.isOfOwner() && strings.Contains(r.Prefix, key.Owner)
		switch {
		case t.byRow && r == Range{key.Table, domain.NodeOwner, key.ID}: // a write to the row names its key
		case r.Owner == AnyOwner:
			isCommon = t.ranges.add(AnyOwner, key)
		case r.Owner == domain.NodeOwner && namesOwner:
			before, _, _ := strings.Cut(r.Prefix, key.Owner)
			if p := (idPattern{before, len(key.Owner)}); !slices.Contains(t.named, p) {
				t.named = append(t.named, idPattern{strings.Clone(before), p.ownerLength})
			}
		case r.Owner == domain.NodeOwner:
			isCommon = t.ranges.add(r.Prefix, key)
			if !slices.Contains(t.lengths, len(r.Prefix)) {
				t.lengths = append(t.lengths, len(r.Prefix))
			}
		default:
			t.byOthers = true
			isCommon = f.others.add(r.Owner, key)
		}
		allCommon = allCommon && isCommon
	}
	if allCommon {
		f.common[reads.others] = true
	}
}

// Outdate makes values stale for a reason that is not in the rows.
func (f *Follower) Outdate(keys ...Key) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.seen == 0 {
		return
	}
	for _, key := range keys {
		f.outdated[key] = struct{}{}
	}
}

// Reset makes all values stale.
func (f *Follower) Reset() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.seen = 0
}

// Stale returns, in order, the keys that the caller must derive again for its values to be as new as tx. It returns none for
// a view that is older than that of the last call. A cache whose values never expire may pass a zero time.
//
// If all is true, Stale has called Begin. That happens at the first call, in an update and after one, when rows were written that
// most values have read, and when the store no longer knows what was written.
func (f *Follower) Stale(tx domain.Tx, now time.Time) (keys []Key, all bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	moment := MomentOf(tx)
	isFollowing := f.seen != 0 && moment != 0 && f.store == storeOf(tx)
	if isFollowing && moment < f.seen {
		return nil, false
	}
	if !isFollowing || !f.takeWrites(tx) {
		f.begin(tx)
		return nil, true
	}
	f.seen, f.newest = moment, max(f.newest, moment)
	if !now.IsZero() {
		f.takeExpired(now.UnixNano())
	}
	if len(f.outdated) == 0 {
		return nil, false
	}
	keys = slices.SortedFunc(maps.Keys(f.outdated), func(a, b Key) int {
		return cmp.Or(cmp.Compare(a.Table, b.Table), cmp.Compare(a.Owner, b.Owner), cmp.Compare(a.ID, b.ID))
	})
	f.outdated = map[Key]struct{}{}
	return keys, false
}

// takeWrites outdates the values whose rows were written. It reports whether it could tell which those are.
func (f *Follower) takeWrites(tx domain.Tx) (known bool) {
	now := MomentOf(tx)
	for name, t := range f.tables {
		if t.since >= now {
			continue
		}
		concernsAll := false
		complete := t.since.Written(tx, name, func(owner, id string) {
			concernsAll = f.takeWrite(t, Key{name, owner, id}) || concernsAll
		})
		if concernsAll {
			return false
		}
		if !complete && !f.takeAllReaders(t) {
			return false
		}
		t.since = now
	}
	return true
}

func (f *Follower) takeWrite(t *followedTable, row Key) (concernsAll bool) {
	take := func(from readers, name string) {
		concernsAll = from.take(maphash.String(seed, name), f.outdated) || concernsAll
	}
	take(t.ranges, AnyOwner)
	if t.byRow && row.ID != "" {
		f.outdated[row] = struct{}{}
	}
	if row.Owner == domain.NodeOwner {
		for _, length := range t.lengths {
			if length <= len(row.ID) {
				take(t.ranges, row.ID[:length])
			}
		}
		f.takeNamed(t, row.ID)
		return concernsAll
	}
	if t.byOwner {
		f.outdated[Key{Owner: row.Owner}] = struct{}{}
	}
	if t.byOthers {
		take(f.others, row.Owner)
	}
	return concernsAll
}

func (f *Follower) takeNamed(t *followedTable, id string) {
	for _, p := range t.named {
		if rest, ok := strings.CutPrefix(id, p.before); ok && len(rest) >= p.ownerLength {
			f.outdated[Key{Owner: rest[:p.ownerLength]}] = struct{}{}
		}
	}
}

// takeAllReaders is for a table whose writes the store has forgotten. It reports whether all its readers are known.
func (f *Follower) takeAllReaders(t *followedTable) (known bool) {
	known = !t.byOwner && !t.byRow && !t.byOthers && len(t.named) == 0
	for hash := range t.ranges {
		known = !t.ranges.take(hash, f.outdated) && known
	}
	return known
}

// takeExpired also outdates all values that depend on the time if the clock was set back.
func (f *Follower) takeExpired(now int64) {
	wasSetBack := now < f.lastClock
	f.lastClock = now
	if now < f.earliest && !wasSetBack {
		return
	}
	f.earliest = math.MaxInt64
	for key, at := range f.expires {
		if at <= now || wasSetBack {
			f.outdated[key] = struct{}{}
			delete(f.expires, key)
		} else {
			f.earliest = min(f.earliest, at)
		}
	}
}
