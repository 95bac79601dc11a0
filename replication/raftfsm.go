package replication

import (
	"errors"
	"fmt"
	"io"

	"github.com/hashicorp/raft"

	"serasi/replication/ledger"
	"serasi/replication/participation"
)

// raftFSM adapts the state machine to Raft's interface. That interface lets Apply return no error, so raftFSM stops the
// replica when the state machine fails.
type raftFSM struct{ log *Replica }

var _ raft.BatchingFSM = raftFSM{}

func (f raftFSM) Apply(e *raft.Log) any { return f.ApplyBatch([]*raft.Log{e})[0] }

func (f raftFSM) ApplyBatch(entries []*raft.Log) []any {
	// Raft would tell the followers of the commit only with its next append, so a leader tells them now and they apply sooner.
	f.log.transport.AnnounceCommit()
	responses, err := f.log.fsm.ApplyBatch(entries)
	if err == nil {
		return responses
	}
	if errors.Is(err, ledger.ErrNewer) {
		f.log.halt(participation.NeedsUpgrade, err)
	} else if !errors.Is(err, ErrStopped) {
		f.log.fail(err)
	}
	return responses
}

var errSnapshotPostponed = errors.New("put off while a follower catches up from the last snapshot")

func (f raftFSM) Snapshot() (raft.FSMSnapshot, error) {
	if cause := f.log.tracker.HaltedBy(); cause != nil {
		// A halted replica has skipped entries. After a snapshot Raft would delete them from its log, and they would be lost here.
		return nil, stoppedBy(cause)
	}
	// While a follower catches up from the last snapshot, a new one could delete the entries that it needs next.
	if !f.log.tracker.Reported().Starting && f.log.transport.HoldsSnapshot() {
		return nil, errSnapshotPostponed
	}
	return f.log.fsm.Snapshot()
}

// Restore replaces the state with a snapshot. If that fails, it stops the replica, because the state may be half replaced.
func (f raftFSM) Restore(snapshot io.ReadCloser) error {
	err := errors.Join(f.log.fsm.Restore(snapshot), snapshot.Close())
	if err != nil {
		f.log.fail(fmt.Errorf("restore snapshot: %w", err))
	}
	return err
}
