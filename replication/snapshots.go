package replication

import (
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/hashicorp/raft"

	"serasi/replication/internal/fsm"
	"serasi/replication/internal/storage"
	"serasi/replication/ledger"
	"serasi/replication/participation"
)

// verifySnapshot checks a leader's snapshot before it is stored.
func (l *Log) verifySnapshot(meta raft.SnapshotMeta, in io.Reader) error {
	accept := func(r *fsm.Roster) error { return l.transport.CheckSnapshotConfiguration(meta.Configuration, r) }
	err := l.fsm.StageSnapshot(in, meta.Index, accept)
	if errors.Is(err, ledger.ErrNewer) {
		l.halt(participation.NeedsUpgrade, ledger.ErrNewer)
	}
	return err
}

// afterSnapshotInstall notes that a snapshot of the leader took the place of the log.
func (l *Log) afterSnapshotInstall(index, term, last uint64) {
	times, err := l.store.CountInstall(index, term)
	if err != nil {
		l.log.Warn("counting installed snapshots", "err", err)
	}
	if times >= 3 {
		l.fail(fmt.Errorf("%w: the same snapshot came three times", storage.ErrUnusable))
		return
	}
	if last > index {
		// Raft now believes in a log that is empty, and would refuse every entry.
		l.fail(fmt.Errorf("%w: a snapshot took the place of a longer log", ErrRestart))
	}
}

// replaceSnapshot takes a newer snapshot than the refused one at index, which Raft would resend for months in a quiet
// federation. Any member can refuse, so this happens at most once in each snapshot interval.
func (l *Log) replaceSnapshot(index uint64) {
	if l.tracker.Reported().Starting || l.store.Snapshots.LatestIndex() > index || l.raft.AppliedIndex() <= index {
		return
	}
	last, now := l.snapshotReplaced.Load(), time.Now()
	if last != nil && time.Since(*last) < l.conf.Timing.Snapshot || !l.snapshotReplaced.CompareAndSwap(last, &now) {
		return
	}
	if err := l.await(l.ctx, l.raft.Snapshot()); err != nil && l.ctx.Err() == nil {
		l.log.Warn("replacing a snapshot that a member refused", "err", err)
	}
}
