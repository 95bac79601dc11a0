package storage

import (
	"bytes"
	"errors"
	"fmt"
	"runtime"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"

	"serasi/replication/internal/disk"
)

// WAL is the raft log under a watchdog that writes nothing after its
// first fault: raft itself would go on with a wrong idea of the log.
type WAL struct {
	wal       *wal.WAL
	watchdog  *disk.Watchdog
	onFault   func(error)
	point     func(string) error
	broken    atomic.Bool
	isRunning atomic.Bool // raft runs on this store
	Fsync     disk.Latencies

	onTerm func(term uint64)
}

// IsMonotonic makes raft empty the log after a snapshot instead of leaving a
// gap, which this log would refuse for ever.
func (w *WAL) IsMonotonic() bool { return true }

func (w *WAL) write(what, point string, f func() error) error {
	if w.broken.Load() {
		return fmt.Errorf("%w: %s after a fault", disk.ErrDisk, what)
	}
	defer w.watchdog.Watch(what)()
	err := w.point(point)
	if err == nil {
		err = f()
	}
	if err != nil {
		w.broken.Store(true)
		err = fmt.Errorf("%w: %s: %w", disk.ErrDisk, what, err)
		w.onFault(err)
	}
	return err
}

func (w *WAL) StoreLog(e *raft.Log) error { return w.StoreLogs([]*raft.Log{e}) }

func (w *WAL) StoreLogs(es []*raft.Log) error {
	start := time.Now()
	err := w.write("appending to the log", "wal.append", func() error { return w.wal.StoreLogs(es) })
	w.Fsync.Add(time.Since(start))
	return err
}

func (w *WAL) DeleteRange(min, max uint64) error {
	return w.write("shortening the log", "wal.delete", func() error { return w.wal.DeleteRange(min, max) })
}

func (w *WAL) Set(key, val []byte) error {
	return w.write("storing a vote", "wal.stable", func() error { return w.wal.Set(key, val) })
}

func (w *WAL) SetUint64(key []byte, val uint64) error {
	err := w.write("storing a term", "wal.stable", func() error {
		err := w.wal.SetUint64(key, val)
		if err == nil && w.isRunning.Load() && bytes.Equal(key, currentTermKey) {
			w.onTerm(val)
		}
		return err
	})
	if err != nil {
		w.exitRaftGoroutine()
	}
	return err
}

func (w *WAL) GetLog(index uint64, e *raft.Log) error {
	defer w.watchdog.Watch("reading the log")()
	err := getEntry(w, index, e)
	if err != nil && !errors.Is(err, raft.ErrLogNotFound) {
		w.broken.Store(true)
		err = fmt.Errorf("%w: reading entry %d of the log: %w", disk.ErrDisk, index, AsUnusable(err))
		w.onFault(err)
		w.exitRaftGoroutine()
	}
	return err
}

// exitRaftGoroutine ends the goroutine of raft that called, with its deferred work. Raft
// answers a term that it cannot store, or a committed entry that it cannot read,
// with a panic, and the balai's own cases must stay open when the ledger stops.
func (w *WAL) exitRaftGoroutine() {
	if w.isRunning.Load() {
		runtime.Goexit()
	}
}

func (w *WAL) Get(key []byte) ([]byte, error) {
	defer w.watchdog.Watch("reading a vote")()
	return w.wal.Get(key)
}

func (w *WAL) GetUint64(key []byte) (uint64, error) {
	defer w.watchdog.Watch("reading a term")()
	return w.wal.GetUint64(key)
}

func (w *WAL) FirstIndex() (uint64, error) { return w.wal.FirstIndex() }
func (w *WAL) LastIndex() (uint64, error)  { return w.wal.LastIndex() }

var (
	_ raft.MonotonicLogStore = (*WAL)(nil)
	_ raft.LogStore          = (*WAL)(nil)
	_ raft.StableStore       = (*WAL)(nil)
)

var currentTermKey = []byte("CurrentTerm")

func getEntry(g *WAL, index uint64, e *raft.Log) (err error) {
	defer disk.RecoverDamage(&err, disk.TrapFaults())
	return g.wal.GetLog(index, e)
}

// Term returns Raft's current term.
func (w *WAL) Term() (uint64, error) { return w.GetUint64(currentTermKey) }

// SetTerm changes it while Raft does not run.
func (w *WAL) SetTerm(term uint64) error { return w.SetUint64(currentTermKey, term) }

// Peek is GetLog for an entry that Raft does not need, so that a failure does not stop the node.
func (w *WAL) Peek(index uint64, e *raft.Log) error { return w.wal.GetLog(index, e) }

// MarkRunning says that Raft now calls from its own goroutines.
func (w *WAL) MarkRunning() { w.isRunning.Store(true) }

// StopWrites makes every later write fail.
func (w *WAL) StopWrites() { w.broken.Store(true) }
