package fsm

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"go.etcd.io/bbolt"

	"serasi/replication/internal/disk"
	"serasi/replication/ledger"
)

// errRows means that the events are whole, and rows that follow from them are not.
var errRows = fmt.Errorf("%w: stored rows differ from what the events give", disk.ErrDamaged)

// Check replays the stored events in the folder scratch, and compares every row. It returns how far the file reaches.
func (sm *FSM) Check(ctx context.Context, scratch string) (at Mark, err error) {
	defer disk.RecoverDamage(&err, disk.TrapFaults())
	sm.fileLock <- struct{}{} // so that no snapshot exchanges the file between the two
	file, errFile := os.Open(sm.path)
	tx, errTx := sm.begin()
	<-sm.fileLock
	if errFile == nil {
		defer func() { _ = file.Close() }() // it is only read
	}
	if errTx != nil {
		return at, errTx
	}
	defer func() { _ = tx.Rollback() }() // it only reads
	if errors.Is(errFile, os.ErrNotExist) {
		return at, fmt.Errorf("%w: ledger.db is gone", disk.ErrDamaged)
	}
	if errFile != nil {
		return at, errFile
	}
	if err := disk.CheckPages(file, tx); err != nil {
		return at, err
	}
	_, err = replayEvents(ctx, tx, scratch, func(replayed *bbolt.Tx) error { return compareRows(tx, replayed) })
	return readMark(tx), err
}

// replayEvents replays the events of tx into a file in scratch, as if they came from a stranger, and shows that file
// to look. The error wraps ErrDamaged if they are no true history.
func replayEvents(ctx context.Context, tx *bbolt.Tx, scratch string, look func(*bbolt.Tx) error) (h ledger.SnapshotHeader, err error) {
	path := filepath.Join(scratch, "replay.db")
	if err := os.RemoveAll(path); err != nil {
		return h, err
	}
	options := boltOptions()
	options.NoSync, options.InitialMmapSize = true, 0 // nobody needs it after a crash
	into, err := bbolt.Open(path, 0o600, options)
	if err != nil {
		return h, fmt.Errorf("create the replay: %w", err)
	}
	defer func() { err = errors.Join(err, into.Close(), os.Remove(path)) }()
	if err := into.Update(func(tx *bbolt.Tx) error { return createBuckets(tx, nil) }); err != nil {
		return h, err
	}
	history, stop := historyOf(tx)
	defer stop()
	slots := new(custodySlots)
	replay := ledger.Replay{Each: onAllCores, Update: func(f func(ledger.KV) error) error {
		if err := ctx.Err(); err != nil {
			return err
		}
		return writeRows(into, slots, f)
	}}
	h, err = replay.Read(history)
	if errors.Is(err, ledger.ErrSnapshot) {
		return h, fmt.Errorf("%w: %w", disk.ErrDamaged, err)
	}
	if err != nil {
		return h, err
	}
	stop()
	return h, into.View(look)
}

// historyOf streams the events of tx as a snapshot. Nobody else may use tx until stop has returned.
func historyOf(tx *bbolt.Tx) (history io.Reader, stop func()) {
	out, in := io.Pipe()
	done := make(chan struct{})
	go func() { // ends when out is closed, at the latest
		defer close(done)
		in.CloseWithError(writeHistory(tx, in))
	}()
	return out, func() {
		_ = out.Close()
		<-done
	}
}

// WriteHistory writes the flushed events in the format of a snapshot.
func (sm *FSM) WriteHistory(w io.Writer) error {
	return sm.view(func(tx *bbolt.Tx) error { return writeHistory(tx, w) })
}

// WriteHistory takes nothing from rows that are derived, so that damage in them does not spoil the events.
func writeHistory(tx *bbolt.Tx, w io.Writer) (err error) {
	defer disk.RecoverDamage(&err, disk.TrapFaults())
	index, term := readApplied(tx)
	return viewOnce(tx).WriteEvents(w, index, term)
}

func compareRows(stored, replayed *bbolt.Tx) error {
	want, err := digestRows(replayed)
	if err != nil {
		return err
	}
	if got, err := digestRows(stored); err != nil || got != want {
		return errRows
	}
	return nil
}

func digestRows(tx *bbolt.Tx) (digest ledger.Hash, err error) {
	defer disk.RecoverDamage(&err, disk.TrapFaults())
	rows, sum := readerOn(tx, new(custodySlots)), sha256.New()
	rows.loadCustody()
	for kind := range 256 {
		rows.Scan([]byte{byte(kind)}, nil, func(k, v []byte) bool {
			sum.Write(be(uint64(len(k)), uint64(len(v))))
			sum.Write(k)
			sum.Write(v)
			return true
		})
	}
	return ledger.Hash(sum.Sum(nil)), nil
}
