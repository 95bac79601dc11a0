// Package pages checks the pages of a bbolt file, which has no checksums of its own and trusts what it reads.
// The layout is that of bbolt's format 2. Nothing here writes, and no input makes it panic.
package pages

import (
	"encoding/binary"
	"hash/crc32"
	"math"
	"runtime/debug"
)

const (
	headerSize       = 16 // id, flags, count of elements, count of overflow pages
	elementSize      = 16
	bucketHeaderSize = 16 // root page, sequence
	branchPage       = 1
	leafPage         = 2
	freelistPage     = 0x10
	bucketElement    = 1
	metaFreelistAt   = 48
	metaTxidAt       = 64
	firstPage        = 2 // after the two meta pages
	maxDepth         = 64
)

// A File is a bbolt file as one transaction sees it.
type File struct {
	Data     []byte // it may be mapped, so that reading it can fault
	PageSize int
	Root     uint64 // page of the root bucket
	TxID     uint64
}

func (f File) pageCount() uint64 { return uint64(len(f.Data) / f.PageSize) } //nolint:gosec // a length

// block returns count pages from id on, or nil if they lie outside the file.
func (f File) block(id, count uint64) []byte {
	if id >= f.pageCount() || count > f.pageCount()-id {
		return nil
	}
	size := uint64(f.PageSize) //nolint:gosec // it is positive
	return f.Data[id*size : (id+count)*size]
}

// span returns how many pages the one at id takes. Its first must have been read.
func (f File) span(id uint64) uint64 {
	return 1 + uint64(binary.NativeEndian.Uint32(f.block(id, 1)[12:]))
}

// freelist returns the page of the list of free pages, or 0 if the file names none for this transaction.
func (f File) freelist() uint64 {
	meta := f.block(f.TxID%2, 1)
	if checksum(meta) == 0 || binary.NativeEndian.Uint64(meta[metaTxidAt:]) != f.TxID {
		return 0
	}
	if id := binary.NativeEndian.Uint64(meta[metaFreelistAt:]); id != math.MaxUint64 {
		return id
	}
	return 0
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// checksum is 0 only for a page that cannot be read: a bad sector, or the end of a file that was cut.
func checksum(page []byte) (sum uint32) {
	if len(page) == 0 {
		return 0
	}
	trapped := debug.SetPanicOnFault(true)
	defer func() {
		debug.SetPanicOnFault(trapped)
		if recover() != nil {
			sum = 0
		}
	}()
	return max(1, crc32.Checksum(page, castagnoli))
}

// A page is a branch or a leaf with its overflow. Its accessors need isWellFormed, or a checksum that fits.
type page []byte

func (p page) kind() uint16   { return binary.NativeEndian.Uint16(p[8:]) }
func (p page) isBranch() bool { return p.kind() == branchPage }
func (p page) count() int     { return int(binary.NativeEndian.Uint16(p[10:])) }

func (p page) word(i, n int) int {
	return int(binary.NativeEndian.Uint32(p[headerSize+i*elementSize+4*n:]))
}

// bounds returns where the key of element i begins, where its value begins, and where that ends.
func (p page) bounds(i int) (key, value, end int) {
	at := headerSize + i*elementSize
	if p.isBranch() {
		key = at + p.word(i, 0)
		return key, key + p.word(i, 1), key + p.word(i, 1)
	}
	key = at + p.word(i, 1)
	return key, key + p.word(i, 2), key + p.word(i, 2) + p.word(i, 3)
}

func (p page) key(i int) []byte {
	key, value, _ := p.bounds(i)
	return p[key:value:value]
}

func (p page) value(i int) []byte {
	_, value, end := p.bounds(i)
	return p[value:end:end]
}

func (p page) child(i int) uint64 { return binary.NativeEndian.Uint64(p[headerSize+i*elementSize+8:]) }

func (p page) isBucket(i int) bool {
	return !p.isBranch() && p.word(i, 0)&bucketElement != 0 && len(p.value(i)) >= bucketHeaderSize
}

// isWellFormed reports whether the elements lie as bbolt writes them: in order, without a gap, and in no more
// pages than they need. A wrong count, position or length breaks that.
func (p page) isWellFormed(pageSize int) bool {
	if len(p) < headerSize {
		return false
	}
	isKnown := p.kind() == leafPage || p.isBranch() && p.count() > 0
	next := headerSize + p.count()*elementSize
	if !isKnown || next > len(p) {
		return false
	}
	for i := range p.count() {
		key, value, end := p.bounds(i)
		if key != next || value == key || end > len(p) {
			return false
		}
		next = end
	}
	return len(p)-next <= pageSize
}
