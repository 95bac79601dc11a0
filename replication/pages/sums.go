package pages

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"slices"
)

// Sums are the checksums of the pages that one transaction uses. They live in memory, and never change.
type Sums struct {
	txID, root, freelist uint64
	byPage               []uint32 // 0: not in use
}

// TxID is the transaction that s describes.
func (s *Sums) TxID() uint64 { return s.txID }

// PageCount is how many pages that transaction has, the free ones included.
func (s *Sums) PageCount() int { return len(s.byPage) }

// File returns that transaction in data, whatever the meta pages say by now.
func (s *Sums) File(data []byte, pageSize int) File {
	return File{Data: data, PageSize: pageSize, Root: s.root, TxID: s.txID}
}

// Sum returns the checksums of a file that this process has just written.
func Sum(f File) *Sums {
	sums, _ := new(Sums).After(f)
	return sums
}

// After returns the checksums for the commit that follows s. It reads only the pages that the commit wrote or
// freed, and reports whether the freed ones were intact. If not, the commit may have copied damage.
func (s *Sums) After(f File) (next *Sums, intact bool) {
	next = &Sums{txID: f.TxID, root: f.Root, freelist: f.freelist(), byPage: make([]uint32, max(f.pageCount(), uint64(len(s.byPage))))}
	copy(next.byPage, s.byPage)
	c := &change{file: f, old: s, next: next, shared: map[uint64]bool{}, intact: true}
	c.add(f.Root, true)
	c.add(next.freelist, false)
	c.free(s.root, true)
	c.free(s.freelist, false)
	return next, c.intact
}

type change struct {
	file      File
	old, next *Sums
	shared    map[uint64]bool // pages at which the new tree goes on in the old one
	intact    bool
}

// add relies on copy-on-write: a commit never writes to a page that the one before uses.
func (c *change) add(id uint64, holdsBuckets bool) {
	if id == 0 {
		return
	}
	if c.old.uses(id) {
		c.shared[id] = true
		return
	}
	if checksum(c.file.block(id, 1)) == 0 || c.file.block(id, c.file.span(id)) == nil {
		c.intact = false
		return
	}
	for i := id; i < id+c.file.span(id); i++ {
		c.next.byPage[i] = checksum(c.file.block(i, 1))
	}
	eachLink(c.file.block(id, c.file.span(id)), holdsBuckets, c.add)
}

func (c *change) free(id uint64, holdsBuckets bool) {
	if id == 0 || c.shared[id] {
		return
	}
	p := c.old.page(c.file, id)
	if p == nil {
		c.intact = false
		return
	}
	clear(c.next.byPage[id : id+c.file.span(id)])
	eachLink(p, holdsBuckets, c.free)
}

func eachLink(p page, holdsBuckets bool, f func(id uint64, holdsBuckets bool)) {
	if !p.isBranch() && !holdsBuckets {
		return
	}
	for i := range p.count() {
		if p.isBranch() {
			f(p.child(i), holdsBuckets)
		} else if p.isBucket(i) {
			f(binary.NativeEndian.Uint64(p.value(i)), false)
		}
	}
}

func (s *Sums) uses(id uint64) bool { return id < uint64(len(s.byPage)) && s.byPage[id] != 0 }

func (s *Sums) fits(f File, id uint64) bool {
	return s.uses(id) && checksum(f.block(id, 1)) == s.byPage[id]
}

// page returns a page with its overflow if all of it is as it was, and else nil.
func (s *Sums) page(f File, id uint64) page {
	if !s.fits(f, id) {
		return nil
	}
	for i := id + 1; i < id+f.span(id); i++ {
		if !s.fits(f, i) {
			return nil
		}
	}
	return f.block(id, f.span(id))
}

// FitAll reports whether every page in use is as it was.
func (s *Sums) FitAll(f File) bool {
	for id := range uint64(len(s.byPage)) {
		if s.uses(id) && !s.fits(f, id) {
			return false
		}
	}
	return true
}

// FitFreelist reports whether the list of free pages is as it was. Each commit frees it by its header.
func (s *Sums) FitFreelist(f File) bool { return s.freelist == 0 || s.page(f, s.freelist) != nil }

// FitDevice reads the file through buffer, and reports whether each page in use is there as it was. Only a
// page in use can be unreadable: free ones are not read.
func (s *Sums) FitDevice(device io.ReaderAt, buffer []byte, pageSize int, stop func() bool) bool {
	for from := 0; from < len(s.byPage) && !stop(); {
		run := s.byPage[from:min(len(s.byPage), from+len(buffer)/pageSize)]
		if free := slices.Index(run, 0); free >= 0 {
			run = run[:free]
		}
		n, err := device.ReadAt(buffer[:len(run)*pageSize], int64(from)*int64(pageSize))
		if n < len(run)*pageSize || err != nil && !errors.Is(err, io.EOF) {
			return false
		}
		for i, sum := range run {
			if checksum(buffer[i*pageSize:(i+1)*pageSize]) != sum {
				return false
			}
		}
		from += max(1, len(run))
	}
	return true
}

// A Guard checks the pages that one reader is about to use. One goroutine uses it.
type Guard struct {
	File File
	Sums *Sums

	checked [16]uint64 // some pages that were found intact
}

// A Leaf is where a key belongs.
type Leaf struct {
	Low, High   []byte // the keys that lead to it; nil is no bound
	First, Last []byte // of its rows
}

// Holds reports whether key leads to l.
func (l *Leaf) Holds(key []byte) bool {
	if l.Last == nil { // none was found yet
		return false
	}
	isBelowHigh := l.High == nil || bytes.Compare(key, l.High) < 0
	return isBelowHigh && bytes.Compare(l.Low, key) <= 0
}

func (g *Guard) page(id uint64) page {
	slot := &g.checked[id%uint64(len(g.checked))]
	if *slot == id {
		return g.File.block(id, g.File.span(id))
	}
	p := g.Sums.page(g.File, id)
	if p != nil {
		*slot = id
	}
	return p
}

// FitsRoot reports whether the page with the buckets is as it was.
func (g *Guard) FitsRoot() bool { return g.page(g.File.Root) != nil }

// Find checks the pages from the root of a bucket to the leaf of key, or with before to the leaf of what precedes key.
func (g *Guard) Find(root uint64, key []byte, before bool) (l Leaf, intact bool) {
	p := g.page(root)
	for p != nil && p.isBranch() {
		i := p.childFor(key, before)
		if i > 0 {
			l.Low = p.key(i)
		}
		if i+1 < p.count() {
			l.High = p.key(i + 1)
		}
		p = g.page(p.child(i))
	}
	if p != nil && p.count() > 0 {
		l.First, l.Last = p.key(0), p.key(p.count()-1)
	}
	return l, p != nil
}

func (p page) childFor(key []byte, before bool) int {
	low, high := 1, p.count()
	for low < high {
		middle := (low + high) / 2
		if order := bytes.Compare(p.key(middle), key); order < 0 || order == 0 && !before {
			low = middle + 1
		} else {
			high = middle
		}
	}
	return low - 1
}
