package store

import (
	"errors"
	"slices"

	"serasi/node/domain/data/table"
)

// A Point is how far a store had come. It means nothing to a store that was restored since.
type Point struct {
	Commit uint64 `json:"commit"`
	Epoch  uint64 `json:"epoch"` // of the keys: an erasure is no commit
}

// ErrGap means that the store cannot say what was written since a Point: cut a base.
var ErrGap = errors.New("store: what was written since is not known any more")

// changesKept is how many writes are remembered at least, and half of how many at most.
const changesKept = 1 << 15

// changes names the rows that were written and the owners that were erased, for CutBatch. It belongs
// to the writer, and costs a commit one append for each row. After a start the journals fill it.
type changes struct {
	from   Point    // all after this is here
	rows   []change // in the order of their commits
	erased []change // in the order of their epochs
}

type change struct {
	at  uint64 // commit or epoch
	key string // of a row, or an owner

	deletes bool
}

func (c *changes) noteCommit(seq uint64, items []*item, leftOut func(key string) bool) {
	for _, it := range items {
		if it.key[0] == inRows && !leftOut(it.key[1:]) {
			c.rows = append(c.rows, change{at: seq, key: it.key[1:], deletes: it.value == nil})
		}
	}
	if len(c.rows) > 2*changesKept {
		c.forget(Point{Commit: c.rows[len(c.rows)-changesKept].at})
	}
}

func (c *changes) noteShredded(epoch uint64, owners []string) {
	for _, owner := range owners {
		c.erased = append(c.erased, change{at: epoch, key: owner})
	}
	if len(c.erased) > 2*changesKept {
		c.forget(Point{Epoch: epoch})
	}
}

func (c *changes) forget(upTo Point) {
	c.from = Point{max(c.from.Commit, upTo.Commit), max(c.from.Epoch, upTo.Epoch)}
	c.rows, c.erased = slices.Clone(after(c.rows, upTo.Commit)), slices.Clone(after(c.erased, upTo.Epoch))
}

func after(list []change, at uint64) []change {
	if first := slices.IndexFunc(list, func(c change) bool { return c.at > at }); first >= 0 {
		return list[first:]
	}
	return nil
}

// keysAfter returns each key once, in order.
func keysAfter(list []change, at uint64) (keys []string) {
	for _, c := range after(list, at) {
		keys = append(keys, c.key)
	}
	slices.Sort(keys)
	return slices.Compact(keys)
}

// recallChanges takes from the journals the commits that lead up to the last one without a gap, also those
// that node.db has already. So a power cut costs no new base.
func (db *DB) recallChanges(records []record, last uint64) {
	bySeq := map[uint64]record{}
	for _, r := range records {
		bySeq[r.seq] = r
	}
	var recalled [][]*item
	for seq, rows := last, 0; db.seal != nil && rows < changesKept; seq-- {
		r, found := bySeq[seq]
		if !found || !db.seal.genuine(r) {
			break
		}
		items, err := r.entries()
		if err != nil {
			break
		}
		recalled, rows = append(recalled, items), rows+len(items)
	}
	db.changes.from.Commit = last - uint64(len(recalled))
	for back, items := range slices.Backward(recalled) {
		db.changes.noteCommit(last-uint64(back), items, db.notKept) //nolint:gosec // an index
	}
}

// notKept reports whether a key of the bucket rows stays out of bases and batches.
func (db *DB) notKept(key string) bool {
	t, owner, id := partsOfKey(key)
	return t == "" || !db.InBatches(t, owner, id)
}

// InBatches reports whether a row goes into bases and batches. A watcher may call it.
func (db *DB) InBatches(t table.Name, owner, id string) bool {
	return !db.cfg.NoBackup(t, owner, id) && !db.cfg.NotKept(t, owner, id)
}
