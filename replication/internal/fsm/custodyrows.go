package fsm

import (
	"bytes"
	"encoding/binary"
	"slices"
	"sync"

	"go.etcd.io/bbolt"

	"serasi/replication/ledger"
)

// The key of a row of custody is this letter and the id of a case, which is random. Among
// the other rows, each would have a page of its own to rewrite once the history is long.
const (
	custodyKind    = 'c'
	custodyKeySize = 1 + len(ledger.ID{})
)

// custodyRows are the rows of custody of one transaction. They lie in the order in which they first
// came: under a number, the slot, stand key and value. A key keeps its slot for ever, without a
// value if it is deleted.
type custodyRows struct {
	bucket *bbolt.Bucket
	slots  *custodySlots
}

// custodySlots knows the slot of each case in one file. A slot never changes, so the same answers
// serve older and newer transactions. The zero value is ready.
type custodySlots struct {
	mu     sync.Mutex // guards the two below
	ofCase map[ledger.ID]uint64
	last   uint64 // all slots up to it are known
}

// learn reads the slots that b has beyond those known. s.mu must be held. Like the ledger and bbolt,
// it reports damage by a panic.
func (s *custodySlots) learn(b *bbolt.Bucket) {
	if s.ofCase == nil {
		s.ofCase = make(map[ledger.ID]uint64)
	}
	if b.Sequence() <= s.last {
		return
	}
	c := b.Cursor()
	for slot, row := c.Seek(be(s.last + 1)); slot != nil || s.last != b.Sequence(); slot, row = c.Next() {
		if len(slot) != 8 || binary.BigEndian.Uint64(slot) != s.last+1 || len(row) < custodyKeySize {
			panic("the slots of custody are damaged")
		}
		s.last++
		s.ofCase[ledger.ID(row[1:custodyKeySize])] = s.last
	}
}

// slotOf returns 0 if the key has none.
func (c custodyRows) slotOf(key []byte) uint64 {
	c.slots.mu.Lock()
	defer c.slots.mu.Unlock()
	c.slots.learn(c.bucket)
	return c.slots.ofCase[ledger.ID(key[1:])]
}

func (c custodyRows) get(key []byte) []byte {
	slot := c.slotOf(key)
	if slot == 0 {
		return nil
	}
	if row := c.bucket.Get(be(slot)); len(row) > custodyKeySize { // else it is newer than this transaction, or deleted
		return row[custodyKeySize:]
	}
	return nil
}

func (c custodyRows) put(key, value []byte) (err error) {
	slot := c.slotOf(key)
	if slot == 0 {
		if slot, err = c.bucket.NextSequence(); err != nil {
			return err
		}
	}
	return c.bucket.Put(be(slot), slices.Concat(key, value))
}

// sorted returns a cursor over all rows in the order of their keys.
func (c custodyRows) sorted() cursor {
	all := &sortedCustody{}
	walk := c.bucket.Cursor()
	for slot, row := walk.First(); slot != nil; slot, row = walk.Next() {
		if len(row) > custodyKeySize {
			all.rows = append(all.rows, row)
		}
	}
	slices.SortFunc(all.rows, bytes.Compare)
	return all
}

type sortedCustody struct {
	rows [][]byte // key and value
	next int
}

func (s *sortedCustody) Seek(from []byte) (key, value []byte) {
	s.next, _ = slices.BinarySearchFunc(s.rows, from, func(row, from []byte) int { return bytes.Compare(row[:custodyKeySize], from) })
	return s.Next()
}

func (s *sortedCustody) Next() (key, value []byte) {
	if s.next == len(s.rows) {
		return nil, nil
	}
	row := s.rows[s.next]
	s.next++
	return row[:custodyKeySize], row[custodyKeySize:]
}
