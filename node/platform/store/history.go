package store

import (
	"hash/maphash"
	"slices"
	"sort"
	"sync"
	"sync/atomic"

	"serasi/node/domain/data/table"
)

// historyLength is how many writes of one table are remembered at least, and half of how many at most.
const historyLength = 4096

// history remembers which rows were written lately, for package rowcache. It lives in memory only.
type history struct {
	mu       sync.Mutex // guards all below
	tables   map[table.Name]*tableHistory
	shredded uint64 // moment of the last erasure, which may have changed any table

	// ranges has the moment of the last write to the rows of one owner in one table. Many share a slot.
	ranges [rangeSlots]uint64
	opened uint64 // tells the moments of this store from those of any other; see Version
}

const rangeSlots = 1 << 14

var (
	rangeSeed    = maphash.MakeSeed()
	storesOpened atomic.Uint64
)

func rangeSlot(t table.Name, owner string) uint64 {
	return (maphash.String(rangeSeed, string(t)) ^ maphash.String(rangeSeed, owner)) % rangeSlots
}

type tableHistory struct {
	last     uint64 // moment of the last write
	followed bool   // somebody has asked for rows; until then none are remembered
	from     uint64 // writes is complete after this moment
	writes   []write
}

// A write stands for one or more writes of a row.
type write struct {
	first, moment uint64 // of the first and the last
	key           string // as rowKey or ownerKey make it
}

// lookBack is among how many of the latest writes a new one finds its row, and replaces that entry. So a row that each request
// writes, such as the head of the audit trail, does not push the other settings out of the history.
const lookBack = 8

func (h *history) of(t table.Name) *tableHistory {
	if h.tables[t] == nil {
		h.tables[t] = new(tableHistory)
	}
	return h.tables[t]
}

func (t *tableHistory) add(moment uint64, key string) {
	if t.last = moment; !t.followed {
		return
	}
	first, recent := moment, max(0, len(t.writes)-lookBack)
	if at := slices.IndexFunc(t.writes[recent:], func(w write) bool { return w.key == key }); at >= 0 {
		first = t.writes[recent+at].first
		t.writes = slices.Delete(t.writes, recent+at, recent+at+1)
	}
	if len(t.writes) == 2*historyLength {
		t.from, t.writes = t.writes[historyLength-1].moment, slices.Clone(t.writes[historyLength:])
	}
	t.writes = append(t.writes, write{first, moment, key})
}

// noteCommit must be called before a view can show the moment.
func (h *history) noteCommit(moment uint64, items []*item) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, it := range items {
		if it.key[0] == inRows {
			t, owner, _ := partsOfKey(it.key[1:])
			h.of(t).add(moment, it.key[1:])
			h.ranges[rangeSlot(t, owner)] = moment
		}
	}
}

func (h *history) noteShredded(moment uint64, owners []string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.shredded = moment
	for _, owner := range owners {
		key := string(ownerKey(owner))
		for _, t := range h.tables {
			t.add(moment, key)
		}
	}
}

func (h *history) since(name table.Name, moment uint64) (writes []write, complete bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	t := h.of(name)
	if !t.followed {
		t.followed, t.from = true, max(t.last, h.shredded)
	}
	first := sort.Search(len(t.writes), func(i int) bool { return t.writes[i].moment > moment })
	return slices.Clone(t.writes[first:]), moment >= t.from
}

// partsOfKey is splitKey for a key that this process made: it checks and copies nothing.
func partsOfKey(key string) (t table.Name, owner, id string) {
	owner, rest := key[1:1+int(key[0])], key[1+int(key[0]):]
	return table.Name(rest[1 : 1+int(rest[0])]), owner, rest[1+int(rest[0]):]
}

// Moment returns how far the store was when the view began, and zero in an update.
func (v *view) Moment() uint64 { return v.moment }

// WrittenSince is described at rowcache.Moment.Written.
func (v *view) WrittenSince(t table.Name, moment uint64, f func(owner, id string)) bool {
	writes, complete := v.db.history.since(t, moment)
	if !complete || v.moment == 0 {
		return false
	}
	for _, w := range writes {
		if w.first <= v.moment {
			_, owner, id := partsOfKey(w.key)
			f(owner, id)
		}
	}
	return true
}

// UnchangedSince reports whether no row of t was written or erased after a moment.
func (v *view) UnchangedSince(t table.Name, moment uint64) bool {
	h := &v.db.history
	h.mu.Lock()
	defer h.mu.Unlock()
	return max(h.of(t).last, h.shredded) <= moment
}

// Version names the state of an owner's rows in a table: two views that give the same have the same rows. It is
// not known in an update, in a damaged file, or if the rows may have changed since the view began.
func (v *view) Version(t table.Name, owner string) (version [2]uint64, isKnown bool) {
	h := &v.db.history
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.opened == 0 {
		h.opened = storesOpened.Add(1)
	}
	written := max(h.ranges[rangeSlot(t, owner)], h.shredded)
	isWhole := v.file.damage == nil && !v.ended
	return [2]uint64{h.opened, written}, isWhole && v.moment != 0 && written <= v.moment
}
