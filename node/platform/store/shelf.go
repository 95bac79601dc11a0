package store

import (
	"bytes"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

// A shelf holds the rows that the file has of the owner whom a walk is visiting. Whoever reads all
// cases asks each for some twenty tables, most of them empty, and each would be a descent of the tree.
type shelf struct {
	owner string
	read  bool
	rows  []fileRow // nil if the owner has too many
}

type fileRow struct{ key, value []byte }

// shelfRows is about as many steps as twenty descents cost.
const shelfRows = 128

// A fileCursor reads rows of the file in order, at least those of one owner.
type fileCursor interface {
	Seek(key []byte) (found, value []byte)
	Next() (key, value []byte)
}

// shelved returns the rows of an owner in the file, if a walk is at that owner and they are few.
func (v *view) shelved(owner string) []fileRow {
	s := v.visiting
	if s == nil || s.owner != owner || owner == domain.NodeOwner {
		return nil
	}
	if !s.read {
		s.read, s.rows = true, s.rows[:0]
		first := ownerKey(owner)
		cur := v.seeker.rows
		for key, value := cur.Seek(first); bytes.HasPrefix(key, first[:len(first)-1]); key, value = cur.Next() {
			if s.rows = append(s.rows, fileRow{key, value}); len(s.rows) > shelfRows {
				s.rows = nil
				break
			}
		}
	}
	return s.rows
}

// shelfLacks reports whether a walk is at an owner that has no row of t, in the file or in memory.
func (v *view) shelfLacks(t table.Name, owner string) bool {
	rows := v.shelved(owner)
	if len(rows) == 0 {
		return false
	}
	v.seeker.key = appendRowKey(v.seeker.key[:0], t, owner, "")
	if found, _ := (&shelfCursor{rows}).Seek(v.seeker.key); bytes.HasPrefix(found, v.seeker.key) {
		return false
	}
	lacks, first := true, &v.seeker.wanted
	first.key = inBucket(inRows, v.seeker.key)
	treeOf(v.mem).Ascend(slotOf(first), func(it slot) bool {
		lacks = !strings.HasPrefix(it.key, first.key)
		return false
	})
	return lacks
}

// cursorOf returns a cursor of its own for the rows of an owner.
func (v *view) cursorOf(owner string) fileCursor {
	if rows := v.shelved(owner); len(rows) > 0 {
		return &shelfCursor{rows}
	}
	return v.file.cursor(v.rows)
}

// valueOf returns a row as the file has it, or nil.
func (v *view) valueOf(owner string, key []byte) []byte {
	rows := v.shelved(owner)
	if len(rows) == 0 {
		return v.seeker.rows.Get(key)
	}
	if found, value := (&shelfCursor{rows}).Seek(key); bytes.Equal(found, key) {
		return value
	}
	return nil
}

// A shelfCursor holds the rows from the one at which it stands. It moves only forward.
type shelfCursor struct{ rest []fileRow }

func (c *shelfCursor) Seek(key []byte) (found, value []byte) {
	at, _ := slices.BinarySearchFunc(c.rest, key, func(r fileRow, key []byte) int { return bytes.Compare(r.key, key) })
	return c.skip(at)
}

func (c *shelfCursor) Next() (key, value []byte) { return c.skip(min(1, len(c.rest))) }

func (c *shelfCursor) skip(n int) (key, value []byte) {
	if c.rest = c.rest[n:]; len(c.rest) == 0 {
		return nil, nil
	}
	return c.rest[0].key, c.rest[0].value
}
