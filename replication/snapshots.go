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
func (rep *Replica) verifySnapshot(meta raft.SnapshotMeta, in io.Reader) error {
	accept := func(r *fsm.Roster) error { return rep.transport.CheckSnapshotConfiguration(meta.Configuration, r) }
	err := rep.fsm.StageSnapshot(in, meta.Index, accept)
	if errors.Is(err, ledger.ErrNewer) {
		rep.halt(participation.NeedsUpgrade, ledger.ErrNewer)
	}
	return err
}

// afterSnapshotInstall notes that a snapshot of the leader took the place of the log.
func (rep *Replica) afterSnapshotInstall(index, term, last uint64) {
	times, err := rep.store.CountInstall(index, term)
	if err != nil {
		rep.log.Warn("counting installed snapshots", "err", err)
	}
	if times >= 3 {
		rep.fail(fmt.Errorf("%w: the same snapshot came three times", storage.ErrUnusable))
		return
	}
	if last > index {
		// Raft now believes in a log that is empty, and would refuse every entry.
		rep.fail(fmt.Errorf("%w: a snapshot took the place of a longer log", ErrRestart))
	}
}

// replaceSnapshot takes a newer snapshot than the refused one at index, which Raft would resend for months in a quiet
// federation. Any member can refuse, so this happens at most once in each snapshot interval.
func (rep *Replica) replaceSnapshot(index uint64) {
	if rep.tracker.Reported().Starting || rep.store.Snapshots.LatestIndex() > index || rep.raft.AppliedIndex() <= index {
		return
	}
	last, now := rep.snapshotReplaced.Load(), time.Now()
	if last != nil && time.Since(*last) < rep.conf.Timing.Snapshot || !rep.snapshotReplaced.CompareAndSwap(last, &now) {
		return
	}
	if err := rep.await(rep.ctx, rep.raft.Snapshot()); err != nil && rep.ctx.Err() == nil {
		rep.log.Warn("replacing a snapshot that a member refused", "err", err)
	}
}
