package store

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"unsafe"

	"go.etcd.io/bbolt"

	"serasi/replication/pages"
)

// A reader is a read transaction, with what belongs to its file. Commits reach the file before they leave
// memory, so one that is in both is read twice the same.
type reader struct {
	*bbolt.Tx
	db     *DB
	mem    memory
	moment uint64
	damage *Damage     // nil if nothing is lost
	guard  pages.Guard // it has no sums in the moment between a commit and theirs
	failed bool        // a page was damaged, so nothing that was read since counts
}

// begin starts a read transaction on the file now in use.
func (db *DB) begin() (*reader, error) {
	db.fileMu.RLock()
	defer db.fileMu.RUnlock()
	if db.file == nil {
		return nil, errClosed()
	}
	r := &reader{db: db, mem: db.memory, moment: db.moment, damage: db.damage.Load()}
	sums := db.sums.Load()
	var err error
	if r.Tx, err = db.file.Begin(false); err != nil {
		return nil, fmt.Errorf("store: begin view: %w", err)
	}
	r.guard.File = pagesOf(r.Tx)
	if r.guard.File.TxID == sums.TxID() {
		r.guard.Sums = sums
	}
	// If the newer meta page is damaged, bbolt silently takes the older one.
	if r.guard.File.TxID < sums.TxID() || r.guard.Sums != nil && !r.guard.FitsRoot() {
		r.end()
		return nil, db.suspect()
	}
	return r, nil
}

// settled is begin when the file holds all commits.
func (db *DB) settled(ctx context.Context) (r *reader, err error) {
	err = db.runExclusive(ctx, func() (err error) {
		if err = db.checkpointAll(); err == nil {
			r, err = db.begin()
		}
		return err
	})
	return r, err
}

// verified is settled for a backup: the rows have been compared with the marks. What is damaged is a gap by then.
func (db *DB) verified(ctx context.Context) (r *reader, err error) {
	for range 2 {
		if r, err = db.settled(ctx); err == nil {
			if err = r.compareMarks(); err == nil {
				return r, nil
			}
			r.end()
		}
		if !errors.Is(err, ErrDamaged) {
			break
		}
		if err := (salvager{db}).run(ctx); err != nil {
			return nil, err
		}
	}
	return nil, err
}

func (r *reader) compareMarks() error {
	if !r.guard.Sums.FitAll(r.guard.File) {
		return ErrDamaged
	}
	was, err := r.db.seal.read(r.Tx)
	if err == nil && was.marks != r.db.seal.count(r.Tx).marks {
		return ErrDamaged
	}
	return err
}

func (r *reader) end() { _ = r.Rollback() } // it fails only if it has ended

// outcome replaces err if a page was damaged: rows may then have seemed absent.
func (r *reader) outcome(err error) error {
	if r.failed {
		return ErrDamaged
	}
	return err
}

// mapped returns the first bytes of the file of tx. They are valid until it ends.
func mapped(tx *bbolt.Tx, size int64) []byte {
	info := tx.DB().Info()
	return unsafe.Slice(*(**byte)(unsafe.Pointer(&info.Data)), size) //nolint:gosec // bbolt offers its mapping this way
}

func pagesOf(tx *bbolt.Tx) pages.File {
	return pages.File{
		Data: mapped(tx, tx.Size()), PageSize: tx.DB().Info().PageSize,
		Root: uint64(tx.Cursor().Bucket().Root()), TxID: uint64(tx.ID()), //nolint:gosec // it counts up from 0
	}
}

// A cursor is bbolt's, but checks each page before bbolt reads it. At a damaged page it acts as at the end
// of the bucket, and marks its reader as failed.
type cursor struct {
	bolt *bbolt.Cursor
	r    *reader
	root uint64 // 0: there is nothing to check
	leaf pages.Leaf
	at   []byte
}

func (r *reader) cursor(b *bbolt.Bucket) *cursor {
	c := &cursor{bolt: b.Cursor(), r: r}
	if r.guard.Sums != nil {
		c.root = uint64(b.Root())
	}
	return c
}

func (c *cursor) enter(key []byte, before bool) bool {
	if c.root == 0 || !before && c.leaf.Holds(key) {
		return true
	}
	var intact bool
	if c.leaf, intact = c.r.guard.Find(c.root, key, before); !intact {
		c.r.failed = true
		_ = c.r.db.suspect()
	}
	return intact
}

func (c *cursor) Seek(key []byte) (found, value []byte) {
	c.at = nil
	if !c.enter(key, false) {
		return nil, nil
	}
	endsBefore := c.leaf.High != nil && bytes.Compare(key, c.leaf.Last) > 0
	if endsBefore && !c.enter(c.leaf.High, false) {
		return nil, nil
	}
	c.at, value = c.bolt.Seek(key)
	return c.at, value
}

func (c *cursor) Next() (key, value []byte) {
	leaves := c.leaf.High != nil && bytes.Equal(c.at, c.leaf.Last)
	if c.at == nil || leaves && !c.enter(c.leaf.High, false) {
		c.at = nil
		return nil, nil
	}
	c.at, value = c.bolt.Next()
	return c.at, value
}

// Before returns the last key below key, or nil.
func (c *cursor) Before(key []byte) []byte {
	found, _ := c.Seek(key)
	if c.r.failed || !c.enter(key, true) {
		return nil
	}
	if found == nil {
		c.at, _ = c.bolt.Last()
	} else {
		c.at, _ = c.bolt.Prev()
	}
	return c.at
}

// Get is Bucket.Get, which makes a new cursor each time.
func (c *cursor) Get(key []byte) []byte {
	if found, value := c.Seek(key); bytes.Equal(found, key) {
		return value
	}
	return nil
}
