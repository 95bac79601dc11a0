package fsm

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"time"

	"github.com/hashicorp/raft"
	"go.etcd.io/bbolt"

	"serasi/replication/internal/disk"
	"serasi/replication/ledger"
)

// A damagedFile is what can still be read of a ledger.db.
type damagedFile struct {
	tx      *bbolt.Tx // nil if nothing can
	applied uint64
	genesis []byte
}

// A Repair says from what a damaged ledger.db is rebuilt.
type Repair struct {
	Applied uint64 // the node is known to have applied at least this index
	// FromLog writes the state at an index into path. It reports false if Raft's files cannot give it.
	FromLog func(path string, upto uint64) (bool, error)
	// Compare is shown both histories, if the old file is readable.
	Compare func(followed, rebuilt ledger.View) error
}

// StageRepair writes ledger.db.new while the state machine is closed. If no history is whole, that file is empty.
func (sm *FSM) StageRepair(r Repair) (isWhole bool, err error) {
	err = sm.withDamagedFile(r.Applied, func(old damagedFile) (err error) {
		isWhole, err = sm.rebuildDamaged(old, r)
		if err != nil {
			return err
		}
		return sm.carryOver(old, r)
	})
	return isWhole, err
}

// CommitRepair puts the staged file in place, and keeps the old one as ledger.db.damaged.
func (sm *FSM) CommitRepair() error {
	if err := disk.Ignore(disk.Rename(sm.path, sm.path+".damaged"), os.ErrNotExist); err != nil {
		return err
	}
	return disk.Rename(sm.path+".new", sm.path)
}

func (sm *FSM) withDamagedFile(known uint64, f func(damagedFile) error) error {
	isReadable := false
	err := disk.ReadBoltFile(sm.path, 2*time.Second, func(tx *bbolt.Tx) error {
		if err := sm.checkHeader(tx); err != nil {
			return err
		}
		isReadable = true
		applied, _ := readApplied(tx)
		return f(damagedFile{tx: tx, applied: max(known, applied), genesis: tx.Bucket(metaBucket).Get(genesisKey)})
	})
	if !isReadable && (errors.Is(err, disk.ErrDamaged) || errors.Is(err, os.ErrNotExist)) {
		return f(damagedFile{applied: known})
	}
	return err
}

// rebuildDamaged prefers Raft's files to the old events, because they also have the commands that a wrong row has
// made this node refuse.
func (sm *FSM) rebuildDamaged(old damagedFile, r Repair) (isWhole bool, err error) {
	path := sm.path + ".new"
	isWhole, err = r.FromLog(path, old.applied)
	if isWhole || err != nil {
		return isWhole, err
	}
	if old.tx != nil {
		history, stop := historyOf(old.tx)
		_, err = sm.rebuild(path, history, Mark{}, acceptAny)
		stop()
		if !errors.Is(err, ledger.ErrSnapshot) {
			return true, err
		}
	}
	return false, createFile(path, sm.owner, nothingMore)
}

// carryOver gives ledger.db.new what no history has: the promises of the others, and a founder's genesis.
func (sm *FSM) carryOver(old damagedFile, r Repair) (err error) {
	if old.tx == nil {
		return nil
	}
	db, err := bbolt.Open(sm.path+".new", 0o600, boltOptions())
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	return db.Update(func(tx *bbolt.Tx) error {
		if err := r.Compare(viewOnce(old.tx), viewOnce(tx)); err != nil {
			return err
		}
		if _, err := genesisIn(old.genesis); err == nil && len(old.genesis) > 0 {
			if err := tx.Bucket(metaBucket).Put(genesisKey, old.genesis); err != nil {
				return err
			}
		}
		return old.tx.Bucket(seenBucket).ForEach(tx.Bucket(seenBucket).Put)
	})
}

// A LogReader reads Raft's files.
type LogReader interface {
	// OpenSnapshot returns the newest snapshot, or nil if there is none.
	OpenSnapshot() (io.ReadCloser, error)
	ReadEntry(index uint64, vet func(*raft.Log) error) (*raft.Log, error)
}

// ReplayLog writes into another file what Raft's snapshot and log give up to a committed index.
func (sm *FSM) ReplayLog(ctx context.Context, from LogReader, path string, upto uint64) (at Mark, err error) {
	var fault error
	replica := New(Config{
		Federation: sm.conf.Federation,
		Raft:       sm.conf.Raft,
		Watchdog:   disk.NewWatchdog(0, nil), // it never runs: a slow replay must not stop the node
		FailPoint:  func(string) error { return nil },
		OnFlush:    func() {},
		OnFault:    func(err error) { fault = err },
		OnDamage:   func() {},
	}, false)
	replica.path, replica.signatures = path, sm.signatures
	if err := replica.createFromSnapshot(ctx, from); err != nil {
		return at, err
	}
	if err := replica.Open(); err != nil {
		return at, err
	}
	defer func() { err = errors.Join(err, replica.Close()) }()
	for i := replica.applied.Load() + 1; i <= upto && ctx.Err() == nil; i++ {
		e, err := from.ReadEntry(i, replica.VetStored)
		if err != nil {
			return at, err
		}
		if _, err := replica.ApplyBatch([]*raft.Log{e}); err != nil {
			return at, errors.Join(fault, fmt.Errorf("replay entry %d: %w", i, err))
		}
	}
	replica.Flush()
	return *replica.flushed.Load(), errors.Join(fault, ctx.Err())
}

func (sm *FSM) createFromSnapshot(ctx context.Context, from LogReader) error {
	snapshot, err := from.OpenSnapshot()
	if err != nil {
		return err
	}
	if snapshot == nil {
		return sm.Create(nil)
	}
	closeEarly := context.AfterFunc(ctx, func() { _ = snapshot.Close() }) // that ends a long replay
	_, err = sm.rebuild(sm.path, snapshot, Mark{}, acceptAny)
	if closeEarly() {
		_ = snapshot.Close() // it was only read
	}
	return err
}
