package replication

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/hashicorp/raft"

	"serasi/replication/internal/disk"
	"serasi/replication/internal/fsm"
	"serasi/replication/internal/instance"
	"serasi/replication/internal/storage"
	"serasi/replication/ledger"
)

// Repair rebuilds the ledger.db of a stopped node, if Check or RequestRepair has asked for that. Open does the same.
// A wrong row may have made the node number its events differently. Then onFork is first shown the history that
// the node has followed, so that the caller can find its place in the right one.
func Repair(c Config, onFork func(followed ledger.View) error) error {
	if err := c.Check(); err != nil || !isRepairRequested(c.Dir) {
		return err
	}
	l := newReplica(c.filled())
	defer l.stop()
	return l.dir.rebuildFSM(onFork)
}

// rebuildsApart is the least time between two repairs of a running node. More often, its disk or its program is at fault.
const rebuildsApart = time.Hour

// rebuildFSM makes ledger.db anew, and keeps the old file as ledger.db.damaged. It can be repeated after a crash.
func (d *dataDir) rebuildFSM(onFork func(ledger.View) error) error {
	isRequested, wasThere := isRepairRequested(d.conf.Dir), d.fsm.Exists()
	isWhole, err := d.fsm.StageRepair(fsm.Repair{
		Applied: d.tracker.State().Applied,
		FromLog: d.rebuildFromLog,
		Compare: func(followed, rebuilt ledger.View) error { return d.leaveFork(followed, rebuilt, onFork) },
	})
	if err != nil {
		return fmt.Errorf("rebuild ledger.db: %w", err)
	}
	err = d.tracker.Update(func(s *instance.State) {
		now := d.conf.Clock()
		isAgain := isRequested && now.Sub(s.Repairs.Rebuilt).Abs() < rebuildsApart
		s.Damaged, s.DivergedFrom = s.Damaged || !isWhole || isAgain, nil
		if wasThere {
			s.Repairs.Rebuilt = now
		}
	})
	if err != nil {
		return err
	}
	if err := d.fsm.CommitRepair(); err != nil {
		return err
	}
	d.conf.Log.Error("ledger.db was damaged or missing, and is rebuilt", "whole", isWhole)
	return disk.Ignore(os.Remove(suspectPath(d.conf.Dir)), os.ErrNotExist)
}

// rebuildFromLog reports false if Raft's files are damaged too, or lack entries.
func (d *dataDir) rebuildFromLog(path string, upto uint64) (bool, error) {
	store, err := d.openRaftFolder()
	if err == nil {
		_, err = d.replayRaft(context.Background(), store, path, upto)
		err = errors.Join(err, store.Close())
	}
	if errors.Is(err, storage.ErrUnusable) || errors.Is(err, raft.ErrLogNotFound) {
		d.conf.Log.Error("Raft's files cannot rebuild ledger.db", "err", err)
		return false, nil
	}
	return true, err
}

// replayRaft writes into path what Raft's snapshot and log give up to a committed index.
func (d *dataDir) replayRaft(ctx context.Context, store *storage.Store, path string, upto uint64) (fsm.Mark, error) {
	at, err := d.fsm.ReplayLog(ctx, store, path, upto)
	if errors.Is(err, ledger.ErrSnapshot) {
		return at, fmt.Errorf("%w: %w", storage.ErrUnusable, err)
	}
	return at, err
}

// leaveFork gives up events that only a wrong row has made this node number as it did.
func (d *dataDir) leaveFork(followed, rebuilt ledger.View, onFork func(ledger.View) error) error {
	last, _, _ := followed.Head()
	was, isReadable := followed.HashAt(last)
	is, _ := rebuilt.HashAt(last)
	events, head, _ := rebuilt.Head()
	if !isReadable || events == 0 || is == was {
		return nil
	}
	if onFork != nil {
		if err := onFork(followed); err != nil {
			return err
		}
	}
	witness, err := readMarkFile(witnessPath(d.conf.Dir))
	if seen, _ := followed.HashAt(witness.Event); err != nil || seen != witness.Head {
		return nil //nolint:nilerr // a witness that is missing, or of an earlier instance, stays as it is
	}
	return writeMark(witnessPath(d.conf.Dir), events, head)
}

// prepareRepair notes damage for the next Open, and returns the error that asks for it.
func (d *dataDir) prepareRepair(err error) error {
	var noted error
	switch {
	case errors.Is(err, ErrRejoin):
		return err
	case errors.Is(err, storage.ErrUnusable):
		noted = d.tracker.Update(func(s *instance.State) { s.Damaged = true })
	case errors.Is(err, ErrDamaged):
		noted = RequestRepair(d.conf.Dir)
	default:
		return err
	}
	if noted != nil { // a restart would only meet the same damage again
		return errors.Join(err, noted)
	}
	return fmt.Errorf("%w: %w", ErrRestart, err)
}
