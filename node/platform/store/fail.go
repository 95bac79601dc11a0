package store

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime/debug"
	"time"

	"go.etcd.io/bbolt"
	"golang.org/x/sys/unix"

	"serasi/node/domain"
)

func errClosed() error {
	return domain.Unavailable.Because("this node is stopping")
}

// change runs f in one bbolt transaction and makes it durable. It is called on
// the writer only. After an error of which nobody can say what the disk now
// holds, the store writes nothing more: a second fsync would say yes to pages
// that the first one lost. The pages of items are checked first, so that no damage is copied.
func (db *DB) change(items []*item, f func(*bbolt.Tx) error) (err error) {
	if err := db.checkPagesOf(items); err != nil {
		return err
	}
	tx, err := db.file.Begin(true)
	if err != nil {
		return db.fail(fmt.Errorf("store: begin: %w", err))
	}
	trapped := debug.SetPanicOnFault(true)
	defer func() {
		debug.SetPanicOnFault(trapped)
		if p := recover(); p != nil { // bbolt panics on a page that cannot be
			db.cfg.Log.Error("a write met a damaged page", "stack", string(debug.Stack()))
			err = db.fail(fmt.Errorf("store: %v: %w", p, ErrDamaged))
			_ = tx.Rollback() // frees its lock; the file is not written any more
		}
	}()
	if err := f(tx); err != nil {
		if errors.Is(err, ErrDamaged) {
			_ = db.suspect()
		}
		return errors.Join(err, tx.Rollback())
	}
	err = tx.Commit()
	switch {
	case err == nil:
		return db.updateSums()
	case surelyNotWritten(err):
		db.cfg.Log.Error("the disk is full", "err", err)
		db.dropBallast()
		return errFull()
	}
	return db.fail(fmt.Errorf("store: commit: %w", err))
}

func (db *DB) checkPagesOf(items []*item) error {
	r, err := db.begin()
	if err != nil {
		return err
	}
	defer r.end()
	if r.guard.Sums == nil || !r.guard.Sums.FitFreelist(r.guard.File) {
		return db.suspect()
	}
	cursors := map[byte]*cursor{}
	for letter, name := range buckets {
		cursors[letter] = r.cursor(r.Bucket(name))
	}
	cursors[inMeta].enter(seqKey, false)
	cursors[inMeta].enter(marksKey, false)
	var key []byte
	for _, it := range items {
		key = append(key[:0], it.key[1:]...)
		cursors[it.key[0]].enter(key, false)
	}
	return r.outcome(nil)
}

func (db *DB) updateSums() error {
	return db.file.View(func(tx *bbolt.Tx) error {
		sums, intact := db.sums.Load().After(pagesOf(tx))
		if db.sums.Store(sums); !intact { // bbolt merged a page with a damaged neighbour
			_ = db.suspect()
		}
		return nil
	})
}

// surelyNotWritten reports whether a commit failed for lack of room while it
// wrote pages that nothing points to yet. Then bbolt has rolled back, and the
// file is as before.
func surelyNotWritten(err error) bool {
	var at *fs.PathError
	return Full(err) && errors.As(err, &at) && at.Op == "write"
}

// Full reports whether something could not be written for lack of room: on the
// disk, or in what this account may use of it.
func Full(err error) bool { return errors.Is(err, unix.ENOSPC) || errors.Is(err, unix.EDQUOT) }

// fail stops all writing, tells Config.Fatal once, and returns what callers are
// told.
func (db *DB) fail(cause error) error {
	if db.broke.CompareAndSwap(nil, &cause) {
		db.cfg.Log.Error("the store stopped", "err", cause)
		if db.cfg.Fatal != nil {
			db.cfg.Fatal(cause)
		}
	}
	return db.broken()
}

// broken returns nil while the store may write.
func (db *DB) broken() error {
	if db.broke.Load() == nil {
		return nil
	}
	return domain.Unavailable.Because("the disk of this node failed; nothing can be stored until it is restarted and checked")
}

func errFull() error {
	return domain.Unavailable.Because("the disk of this node is nearly full; nothing can be stored until there is room")
}

// stalledAfter is how long a commit may take before the callers behind it stop waiting.
const stalledAfter = 10 * time.Second

func errStalled(db *DB) error {
	if db.figures.snapshot().Hanging > stalledAfter/2 {
		return domain.Unavailable.Because("the disk of this node does not answer; this was not stored")
	}
	return domain.Unavailable.Because("this node is busy with a long write; this was not stored")
}

// Reserve is how many bytes a store with this MinFree keeps free.
func Reserve(minFree uint64) uint64 { return Config{MinFree: minFree}.withDefaults().MinFree }

// SetMinFree gives Config.MinFree another value; 0 is the usual one.
func (db *DB) SetMinFree(bytes uint64) {
	db.minFree.Store(Reserve(bytes))
}

// While the disk has ampleRoom above the limit, the writer asks for it only once in roomKnownFor.
// No disk of a balai fills by so much in that time.
const (
	ampleRoom    = 1 << 30
	roomKnownFor = 100 * time.Millisecond
)

// lowBeforeCommit is low for the writer, which would ask thousands of times a second.
func (db *DB) lowBeforeCommit() (bool, error) {
	if time.Now().Before(db.ampleUntil) && db.figures.diskFree() >= db.minFree.Load()+ampleRoom {
		return false, nil
	}
	if db.cfg.asksSystem {
		db.ampleUntil = time.Now().Add(roomKnownFor)
	}
	defer db.figures.awaitDisk()()
	return db.low()
}

// low reports whether the disk has less room than Config.MinFree.
func (db *DB) low() (bool, error) {
	free, err := db.cfg.Free(db.cfg.Dir)
	if err != nil {
		return false, fmt.Errorf("store: %w", err)
	}
	limit := db.minFree.Load()
	low := free < limit
	if db.figures.disk(free, low) {
		db.cfg.Log.Warn("room on the disk crossed the limit", "free", free, "limit", limit)
	}
	return low, nil
}

// roomLeft returns an error when the disk is low, or the store read-only.
func (db *DB) roomLeft() error {
	if err := db.refusal(""); err != nil {
		return err
	}
	low, err := db.low()
	if err == nil && low {
		err = errFull()
	}
	return err
}

const ballastName = "ballast"

// loadBallast puts aside room that is given back when a write meets a full
// disk all the same, so that the next start, a clean-up and the reading of cases
// have some to work with. It is no fault if there is none to spare.
func (db *DB) loadBallast() error {
	path := filepath.Join(db.cfg.Dir, ballastName)
	if info, err := os.Stat(path); err == nil && info.Size() == db.cfg.Ballast {
		return nil
	}
	if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("store: ballast: %w", err)
	}
	if db.cfg.Ballast < 0 {
		return nil
	}
	free, err := db.cfg.Free(db.cfg.Dir)
	if err != nil {
		return fmt.Errorf("store: %w", err)
	}
	if free < db.minFree.Load()+uint64(db.cfg.Ballast) {
		db.cfg.Log.Warn("too little room for the ballast", "free", free)
		return nil
	}
	f, err := os.OpenFile(path, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err != nil {
		return fmt.Errorf("store: ballast: %w", err)
	}
	if err := unix.Fallocate(int(f.Fd()), 0, 0, db.cfg.Ballast); err != nil {
		db.cfg.Log.Warn("this file system keeps no ballast", "err", err)
		return errors.Join(f.Close(), os.Remove(path))
	}
	return f.Close()
}

// refill puts the ballast back when there is room for it again.
func (db *DB) refill() {
	if !db.spent.Load() || db.figures.snapshot().DiskFree < db.minFree.Load()+uint64(max(db.cfg.Ballast, 0)) {
		return
	}
	db.spent.Store(false)
	if err := db.loadBallast(); err != nil {
		db.cfg.Log.Warn("the ballast is not back", "err", err)
	}
}

func (db *DB) dropBallast() {
	db.spent.Store(true)
	if err := os.Remove(filepath.Join(db.cfg.Dir, ballastName)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		db.cfg.Log.Error("ballast stays", "err", err)
	}
}
