package store

import (
	"encoding/binary"

	"github.com/tidwall/btree"

	"serasi/node/domain/data/table"
)

// item is one change that the journal has and the file may not have yet. Its
// key is that of the bucket, with the letter of the bucket in front. An item is
// not changed once a commit has published it.
type item struct {
	key     string
	value   []byte // as stored; nil deletes
	seq     uint64 // of the commit; 0 until it is sealed
	decoded hotRow

	// Until the commit seals it, a row is:
	text     []byte // JSON
	box      dataKey
	ver      byte
	replaced bool // by a later update of the same commit
}

// The letters of the buckets, as they stand in keys of items and in the journal.
const (
	inKeys = 'k'
	inMeta = 'm'
	inRows = 'r'
)

var buckets = map[byte][]byte{inKeys: keysBucket, inMeta: metaBucket, inRows: rowsBucket}

// memory holds the items between journal and file, in order. A clone is cheap and
// keeps what it was made of: an update works on a copy that is thrown away if
// it fails, and a view reads one that nobody changes.
//
// The field hides the type of the tree, whose 170 functions would otherwise be compiled in every package that mentions a DB.
type memory struct{ tree any }

func treeOf(m memory) *btree.BTreeG[slot] { return m.tree.(*btree.BTreeG[slot]) }

func (m memory) clone() memory { return memory{treeOf(m).Copy()} }

// A slot holds an item in memory. The beginning of the key decides most comparisons, without a look
// at the item.
type slot struct {
	begins uint64
	*item
}

func slotOf(it *item) slot {
	var first [8]byte
	copy(first[:], it.key)
	return slot{binary.BigEndian.Uint64(first[:]), it}
}

// newMemory returns a tree without locks. Only the writer changes or copies one, and a reader reads nothing that Copy writes.
func newMemory() memory {
	less := func(a, b slot) bool { return a.begins < b.begins || a.begins == b.begins && a.key < b.key }
	return memory{btree.NewBTreeGOptions(less, btree.Options{Degree: 12, NoLocks: true})}
}

func inBucket(letter byte, key []byte) string {
	var room [128]byte
	return string(append(append(room[:0], letter), key...))
}

// itemKey is the key of a row as an item has it.
func itemKey(t table.Name, owner, id string) string {
	var room [128]byte
	return string(appendRowKey(append(room[:0], inRows), t, owner, id))
}
