package replication

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/hashicorp/raft"
	"go.etcd.io/bbolt"

	"serasi/replication/ledger"
)

// Repair rebuilds the ledger.db of a stopped node, if Check or RequestRepair has asked for that. Open does the same.
// A wrong row may have made the node number its events differently. Then parted is first shown the history that
// the node has followed, so that the caller can find its place in the right one.
func Repair(c Config, parted func(followed ledger.View) error) error {
	if err := c.Check(); err != nil || !isRepairRequested(c.Dir) {
		return err
	}
	l := newLog(c.filled())
	defer l.stop()
	l.files.loadInstance()
	return l.files.rebuildBook(parted)
}

// rebuildsApart is the least time between two repairs of a running node. More often, its disk or its program is at fault.
const rebuildsApart = time.Hour

// A damagedBook is what can still be read of a ledger.db.
type damagedBook struct {
	tx      *bbolt.Tx // nil if nothing can
	applied uint64
	genesis []byte
}

// rebuildBook makes ledger.db anew, and keeps the old file as ledger.db.damaged. It can be repeated after a crash.
func (l logFiles) rebuildBook(parted func(ledger.View) error) error {
	isRequested, wasThere := isRepairRequested(l.conf.Dir), exists(l.book.path)
	var isWhole bool
	err := l.withDamagedBook(func(old damagedBook) (err error) {
		if isWhole, err = l.buildBook(old); err != nil {
			return err
		}
		return l.carryOver(old, parted)
	})
	if err != nil {
		return fmt.Errorf("rebuild ledger.db: %w", err)
	}
	err = l.instance.update(func(s *instanceState) {
		now := l.conf.Clock()
		isAgain := isRequested && now.Sub(s.Repairs.Rebuilt).Abs() < rebuildsApart
		s.Damaged, s.DivergedFrom = s.Damaged || !isWhole || isAgain, nil
		if wasThere {
			s.Repairs.Rebuilt = now
		}
	})
	if err != nil {
		return err
	}
	if err := ignore(moveInto(l.book.path, l.book.path+".damaged"), os.ErrNotExist); err != nil {
		return err
	}
	if err := moveInto(l.book.path+".new", l.book.path); err != nil {
		return err
	}
	l.log.Error("ledger.db was damaged or missing, and is rebuilt", "whole", isWhole)
	return ignore(os.Remove(suspectPath(l.conf.Dir)), os.ErrNotExist)
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return !errors.Is(err, os.ErrNotExist)
}

func (l logFiles) withDamagedBook(f func(damagedBook) error) error {
	known, isReadable := l.instance.get().Applied, false
	err := readBoltFile(l.book.path, 2*time.Second, func(tx *bbolt.Tx) error {
		if err := l.book.checkHeader(tx); err != nil {
			return err
		}
		isReadable = true
		applied, _ := readApplied(tx)
		return f(damagedBook{tx: tx, applied: max(known, applied), genesis: tx.Bucket(metaBucket).Get(genesisKey)})
	})
	if !isReadable && (errors.Is(err, ErrDamaged) || errors.Is(err, os.ErrNotExist)) {
		return f(damagedBook{applied: known})
	}
	return err
}

// buildBook writes ledger.db.new. Raft's files come first, because they also have the commands that a wrong row has
// made this node refuse. If neither they nor the old events are whole, the new file is empty.
func (l logFiles) buildBook(old damagedBook) (isWhole bool, err error) {
	path := l.book.path + ".new"
	err = l.replayStoppedRaft(path, old.applied)
	if !errors.Is(err, errRaftFiles) && !errors.Is(err, raft.ErrLogNotFound) {
		return true, err
	}
	l.log.Error("Raft's files cannot rebuild ledger.db", "err", err)
	if old.tx != nil {
		history, stop := historyOf(old.tx)
		_, err = l.book.rebuild(path, history, mark{}, acceptAny)
		stop()
		if !errors.Is(err, ledger.ErrSnapshot) {
			return true, err
		}
	}
	return false, createBook(path, l.book.owner, nothingMore)
}

func acceptAny(ledger.SnapshotHeader, *roster) error { return nil }
func nothingMore(*bbolt.Tx) error                    { return nil }

func (l logFiles) replayStoppedRaft(path string, upto uint64) (err error) {
	if l.instance.get().Damaged {
		return errRaftFiles
	}
	if l.stores, err = l.openRaftFolder(); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, l.stores.close()) }()
	_, err = l.replayRaft(l.ctx, path, upto)
	return err
}

// replayRaft writes into path what Raft's snapshot and log give up to a committed index.
func (l logFiles) replayRaft(ctx context.Context, path string, upto uint64) (at mark, err error) {
	var fault error
	unwatched := newWatchdog(l.conf.Timing.StallAfter, func(error) {})
	b := newBook(l.conf, l.verified.check, unwatched, func(err error) { fault = err }, func() {})
	b.path, b.point = path, func(string) error { return nil }
	if err := l.replaySnapshot(ctx, b); err != nil {
		return at, err
	}
	if err := b.open(); err != nil {
		return at, err
	}
	defer func() { err = errors.Join(err, b.shut()) }()
	for i := b.applied.Load() + 1; i <= upto && ctx.Err() == nil; i++ {
		e, err := l.readEntry(i, b)
		if err != nil {
			return at, err
		}
		if _, err := b.apply([]*raft.Log{e}); err != nil {
			return at, errors.Join(fault, fmt.Errorf("replay entry %d: %w", i, err))
		}
	}
	b.flush()
	return *b.flushed.Load(), errors.Join(fault, ctx.Err())
}

func (l logFiles) replaySnapshot(ctx context.Context, b *book) error {
	list, err := l.stores.snaps.List()
	if err != nil {
		return err
	}
	if len(list) == 0 {
		return createBook(b.path, b.owner, nothingMore)
	}
	_, snapshot, err := l.stores.snaps.Open(list[0].ID)
	if err != nil {
		return blameRaftFiles(err)
	}
	closeEarly := context.AfterFunc(ctx, func() { _ = snapshot.Close() }) // that ends a long replay
	_, err = b.rebuild(b.path, snapshot, mark{}, acceptAny)
	if closeEarly() {
		_ = snapshot.Close() // it was only read
	}
	if errors.Is(err, ledger.ErrSnapshot) {
		return fmt.Errorf("%w: %w", errRaftFiles, err)
	}
	return err
}

// carryOver gives ledger.db.new what no history has: the promises of the others, and a founder's genesis.
func (l logFiles) carryOver(old damagedBook, parted func(ledger.View) error) (err error) {
	if old.tx == nil {
		return nil
	}
	db, err := bbolt.Open(l.book.path+".new", 0o600, bookOptions())
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	return db.Update(func(tx *bbolt.Tx) error {
		if err := l.leaveFork(viewOnce(old.tx), viewOnce(tx), parted); err != nil {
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

// leaveFork gives up events that only a wrong row has made this node number as it did.
func (l logFiles) leaveFork(followed, rebuilt ledger.View, parted func(ledger.View) error) error {
	last, _, _ := followed.Head()
	was, isReadable := followed.HashAt(last)
	is, _ := rebuilt.HashAt(last)
	events, head, _ := rebuilt.Head()
	if !isReadable || events == 0 || is == was {
		return nil
	}
	if parted != nil {
		if err := parted(followed); err != nil {
			return err
		}
	}
	witness, err := readMarkFile(l.witnessPath())
	if seen, _ := followed.HashAt(witness.event); err != nil || seen != witness.head {
		return nil //nolint:nilerr // a witness that is missing, or of an earlier instance, stays as it is
	}
	return writeMark(l.witnessPath(), events, head)
}
