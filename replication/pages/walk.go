package pages

import (
	"bytes"
	"encoding/binary"
	"math"
)

// A Walk reads a file that may be damaged, and goes on after each fault.
type Walk struct {
	// Faults counts the pages that are unreadable, malformed, out of order or used twice.
	Faults int

	file File
	sums []uint32 // of the pages met so far
}

// NewWalk begins a walk.
func NewWalk(f File) *Walk { return &Walk{file: f, sums: make([]uint32, f.pageCount())} }

// A Bucket is one of the buckets at the top of a file.
type Bucket struct {
	Sequence uint64

	root   uint64
	inline page // a small bucket has its page in its value
	flags  int  // of each of its rows
}

// Buckets returns the buckets that can be found, by name.
func (w *Walk) Buckets() map[string]Bucket {
	all := map[string]Bucket{}
	add := func(name, value []byte) {
		if len(value) < bucketHeaderSize {
			w.Faults++
			return
		}
		all[string(name)] = Bucket{
			root: binary.NativeEndian.Uint64(value), Sequence: binary.NativeEndian.Uint64(value[8:]), inline: value[bucketHeaderSize:],
		}
	}
	w.Rows(Bucket{root: w.file.Root, flags: bucketElement}, add, func() {})
	return all
}

// Rows calls row for each row of b that can be reached, and gap wherever some cannot. It may be called once for
// each bucket. After a fault, rows may come out of order.
func (w *Walk) Rows(b Bucket, row func(key, value []byte), gap func()) {
	r := &rowWalk{Walk: w, row: row, gap: gap, flags: b.flags}
	top := b.inline
	if b.root != 0 {
		top, _ = w.read(b.root)
		w.take(b.root, top)
	}
	if !top.isWellFormed(w.file.PageSize) {
		r.skip()
		return
	}
	r.visit(top, nil, 0)
}

// read returns a page that nobody has taken yet and that can be read whole, or else nil.
func (w *Walk) read(id uint64) (_ page, ok bool) {
	first := w.file.block(id, 1)
	if id < firstPage || checksum(first) == 0 {
		return nil, false
	}
	whole := w.file.block(id, w.file.span(id))
	if binary.NativeEndian.Uint64(first) != id || whole == nil {
		return nil, false
	}
	for i := id; i < id+w.file.span(id); i++ {
		if w.sums[i] != 0 || i > id && checksum(w.file.block(i, 1)) == 0 {
			return nil, false
		}
	}
	return whole, true
}

func (w *Walk) take(id uint64, p page) {
	for at := 0; at < len(p); at += w.file.PageSize {
		w.sums[id] = checksum(p[at : at+w.file.PageSize])
		id++
	}
}

type rowWalk struct {
	*Walk
	row  func(key, value []byte)
	gap  func()
	last []byte

	flags int // bbolt hides a row that is marked as a bucket
}

func (r *rowWalk) skip() {
	r.Faults++
	r.gap()
}

// visit reads a well-formed page, whose keys should be below high.
func (r *rowWalk) visit(p page, high []byte, depth int) {
	for i := range p.count() {
		if p.isBranch() {
			r.descend(p, i, high, depth+1)
			continue
		}
		if bytes.Compare(p.key(i), r.last) <= 0 || p.word(i, 0) != r.flags {
			r.Faults++
		}
		r.last = p.key(i)
		r.row(p.key(i), p.value(i))
	}
}

func (r *rowWalk) descend(branch page, i int, high []byte, depth int) {
	var low []byte
	if i > 0 {
		low = branch.key(i - 1)
	}
	if i+1 < branch.count() {
		high = branch.key(i + 1)
	}
	child, ok := r.read(branch.child(i))
	ok = ok && depth <= maxDepth && child.isWellFormed(r.file.PageSize)
	if !ok || child.count() == 0 {
		r.skip()
		return
	}
	// bbolt keeps a child's first key in the branch. If they differ, either a key is wrong or the link is.
	if first := child.key(0); !bytes.Equal(first, branch.key(i)) {
		if !isBetween(low, first, high) && !isBetween(branch.key(i), child.key(child.count()-1), high) {
			r.skip()
			return
		}
		r.Faults++
	}
	r.take(branch.child(i), child)
	r.visit(child, high, depth)
}

func isBetween(low, key, high []byte) bool {
	return bytes.Compare(low, key) < 0 && (high == nil || bytes.Compare(key, high) < 0)
}

// Freelist counts a fault if the list of free pages is unreadable, or has a page that is in use. Call it
// after all buckets were walked, and only while nobody writes.
func (w *Walk) Freelist() {
	id := w.file.freelist()
	if id == 0 {
		return
	}
	list, ok := w.read(id)
	if ok {
		w.take(id, list)
	}
	if !ok || !w.listsOnlyFreePages(list) {
		w.Faults++
	}
}

func (w *Walk) listsOnlyFreePages(list page) bool {
	count, ids := uint64(list.count()), list[headerSize:] //nolint:gosec // it has 16 bits
	if count == math.MaxUint16 {                          // too many for the header
		count, ids = binary.NativeEndian.Uint64(ids), ids[8:]
	}
	if list.kind() != freelistPage || count > uint64(len(ids)/8) { //nolint:gosec // a length
		return false
	}
	previous := uint64(firstPage - 1)
	for i := range count {
		free := binary.NativeEndian.Uint64(ids[8*i:])
		if free <= previous || free >= w.file.pageCount() || w.sums[free] != 0 {
			return false
		}
		previous = free
	}
	return true
}

// Sums returns the checksums of a file that was walked whole, and without a fault.
func (w *Walk) Sums() *Sums {
	return &Sums{txID: w.file.TxID, root: w.file.Root, freelist: w.file.freelist(), byPage: w.sums}
}

// CountFaults walks all buckets and the list of free pages. Nested buckets count as faults, because no file of ours has them.
func CountFaults(f File) int {
	w := NewWalk(f)
	for _, b := range w.Buckets() {
		w.Rows(b, func(_, _ []byte) {}, func() {})
	}
	w.Freelist()
	return w.Faults
}
