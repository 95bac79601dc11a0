package replication

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"time"

	"go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"
)

// bbolt trusts its pages. When it opens a file for writing it walks them in a goroutine of its own, where a panic
// ends the process. So the tree is checked first, by ordinary reads. The layout is that of bbolt's format 2.
const (
	pageHeaderSize   = 16 // id, flags, count of elements, count of overflow pages
	pageElementSize  = 16
	bucketHeaderSize = 16 // root page, sequence
	branchPage       = 1
	leafPage         = 2
	bucketElement    = 1
	freelistPage     = 0x10
	metaFreelistAt   = 48
	metaTxidAt       = 64
	maxPageDepth     = 64
)

// checkBoltFile checks the pages of a file that nobody has open for writing. A missing file is damaged too.
func checkBoltFile(path string) error {
	err := readBoltFile(path, 2*time.Second, nothingMore)
	if errors.Is(err, os.ErrNotExist) {
		return fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	return err
}

// readBoltFile calls f on a file whose pages are whole. The error wraps ErrDamaged if they are not.
func readBoltFile(path string, timeout time.Duration, f func(*bbolt.Tx) error) (err error) {
	defer recoverDamage(&err, trapFaults())
	info, err := os.Stat(path)
	if err != nil {
		return err
	}
	if info.Size() == 0 {
		return fmt.Errorf("%w: it is empty", ErrDamaged)
	}
	db, err := openReadOnly(path, timeout)
	if err != nil && !errors.Is(err, bolterrors.ErrTimeout) && isDamage(err) {
		return fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	return db.View(func(tx *bbolt.Tx) error {
		if err := checkPages(db.file, tx); err != nil {
			return err
		}
		return f(tx)
	})
}

// checkPages checks the tree that tx sees in file. The error wraps ErrDamaged.
func checkPages(file io.ReaderAt, tx *bbolt.Tx) error {
	pageSize := uint64(tx.DB().Info().PageSize)
	w := pageWalk{file: file, pageSize: pageSize, used: make([]bool, uint64(tx.Size())/pageSize)}
	if err := w.page(uint64(tx.Cursor().Bucket().Root()), nil, nil, 0); err != nil {
		return fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	if err := w.freelist(uint64(tx.ID())); err != nil {
		return fmt.Errorf("%w: the list of free pages: %w", ErrDamaged, err)
	}
	return nil
}

type pageWalk struct {
	file     io.ReaderAt
	pageSize uint64
	used     []bool
}

// page checks a page and all below it. Its keys must lie in [low, high), where nil is no bound.
func (w *pageWalk) page(id uint64, low, high []byte, depth int) error {
	b, err := w.read(id)
	if err != nil {
		return fmt.Errorf("page %d: %w", id, err)
	}
	return w.elements(b, low, high, depth)
}

func (w *pageWalk) read(id uint64) ([]byte, error) {
	if id < 2 || id >= uint64(len(w.used)) {
		return nil, errors.New("it lies outside the file")
	}
	b := make([]byte, w.pageSize)
	if _, err := w.file.ReadAt(b, int64(id*w.pageSize)); err != nil {
		return nil, err
	}
	end := id + 1 + uint64(binary.NativeEndian.Uint32(b[12:]))
	if binary.NativeEndian.Uint64(b) != id || end > uint64(len(w.used)) {
		return nil, errors.New("its header is wrong")
	}
	for i := id; i < end; i++ {
		if w.used[i] {
			return nil, errors.New("it is used twice")
		}
		w.used[i] = true
	}
	if end == id+1 {
		return b, nil
	}
	b = make([]byte, (end-id)*w.pageSize)
	_, err := w.file.ReadAt(b, int64(id*w.pageSize))
	return b, err
}

// freelist checks that no page of the tree is listed as free, if the file stores such a list.
func (w *pageWalk) freelist(txid uint64) error {
	meta := make([]byte, metaTxidAt+8)
	if _, err := w.file.ReadAt(meta, int64(txid%2*w.pageSize)); err != nil {
		return err
	}
	id := binary.NativeEndian.Uint64(meta[metaFreelistAt:])
	if id == math.MaxUint64 || binary.NativeEndian.Uint64(meta[metaTxidAt:]) != txid { // none, or a writer has gone on
		return nil
	}
	page, err := w.read(id)
	if err != nil {
		return err
	}
	count, ids := uint64(binary.NativeEndian.Uint16(page[10:])), page[pageHeaderSize:]
	if count == math.MaxUint16 { // too many for the header
		count, ids = binary.NativeEndian.Uint64(ids), ids[8:]
	}
	if binary.NativeEndian.Uint16(page[8:]) != freelistPage || count > uint64(len(ids)/8) {
		return errPage
	}
	for i := range count {
		free := binary.NativeEndian.Uint64(ids[8*i:])
		isInFile := free >= 2 && free < uint64(len(w.used))
		if !isInFile || w.used[free] {
			return fmt.Errorf("page %d is not free", free)
		}
		w.used[free] = true
	}
	return nil
}

type pageElement struct {
	key    []byte
	child  uint64 // of a branch
	bucket []byte // of a leaf, if its value is a bucket
}

func (w *pageWalk) elements(page, low, high []byte, depth int) error {
	all, err := decodePage(page)
	if err != nil {
		return err
	}
	if depth > maxPageDepth {
		return errors.New("the tree is too deep")
	}
	for i, e := range all {
		next := high
		if i+1 < len(all) {
			next = all[i+1].key
		}
		if bytes.Compare(e.key, low) < 0 || next != nil && bytes.Compare(e.key, next) >= 0 {
			return errors.New("keys are out of order")
		}
		if err := w.below(e, next, depth+1); err != nil {
			return err
		}
	}
	return nil
}

func (w *pageWalk) below(e pageElement, next []byte, depth int) error {
	if e.child != 0 {
		return w.page(e.child, e.key, next, depth)
	}
	if e.bucket == nil {
		return nil
	}
	if root := binary.NativeEndian.Uint64(e.bucket); root != 0 {
		return w.page(root, nil, nil, depth)
	}
	return w.elements(e.bucket[bucketHeaderSize:], nil, nil, depth) // a small bucket has its page in its value
}

var errPage = errors.New("a page is malformed")

func decodePage(page []byte) ([]pageElement, error) {
	if len(page) < pageHeaderSize {
		return nil, errPage
	}
	kind, count := binary.NativeEndian.Uint16(page[8:]), int(binary.NativeEndian.Uint16(page[10:]))
	isKnown := kind == leafPage || kind == branchPage && count > 0
	if !isKnown || pageHeaderSize+count*pageElementSize > len(page) {
		return nil, errPage
	}
	all := make([]pageElement, count)
	for i := range all {
		var ok bool
		if all[i], ok = decodeElement(kind, page[pageHeaderSize+i*pageElementSize:]); !ok {
			return nil, errPage
		}
	}
	return all, nil
}

// decodeElement reads the element at the start of b, which goes on to the end of its page.
func decodeElement(kind uint16, b []byte) (e pageElement, ok bool) {
	word := func(i int) uint64 { return uint64(binary.NativeEndian.Uint32(b[4*i:])) }
	if kind == branchPage {
		start, end := word(0), word(0)+word(1)
		e.child = binary.NativeEndian.Uint64(b[8:])
		if end > uint64(len(b)) || e.child == 0 {
			return e, false
		}
		e.key = b[start:end]
		return e, start < end
	}
	start, value, end := word(1), word(1)+word(2), word(1)+word(2)+word(3)
	if end > uint64(len(b)) {
		return e, false
	}
	e.key = b[start:value]
	if word(0)&bucketElement != 0 {
		e.bucket = b[value:end]
		return e, len(e.bucket) >= bucketHeaderSize
	}
	return e, start < value
}
