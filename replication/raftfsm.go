package replication

import (
	"errors"
	"fmt"
	"io"

	"github.com/hashicorp/raft"

	"serasi/replication/ledger"
	"serasi/replication/participation"
)

// raftFSM is the state machine as Raft calls it. It turns the state machine's errors into a halt of the log.
type raftFSM struct{ log *Log }

var _ raft.BatchingFSM = raftFSM{}

func (f raftFSM) Apply(e *raft.Log) any { return f.ApplyBatch([]*raft.Log{e})[0] }

func (f raftFSM) ApplyBatch(entries []*raft.Log) []any {
	f.log.transport.AnnounceCommit()
	responses, err := f.log.fsm.ApplyBatch(entries)
	switch {
	case errors.Is(err, ledger.ErrNewer):
		f.log.halt(participation.NeedsUpgrade, err)
	case err != nil && !errors.Is(err, ErrStopped):
		f.log.fail(err)
	}
	return responses
}

var errHeld = errors.New("put off while a follower catches up from the last snapshot")

func (f raftFSM) Snapshot() (raft.FSMSnapshot, error) {
	if cause := f.log.tracker.HaltedBy(); cause != nil {
		return nil, stoppedBy(cause) // else Raft drops entries that were never applied
	}
	if !f.log.tracker.Reported().Starting && f.log.transport.HoldsSnapshot() {
		return nil, errHeld
	}
	return f.log.fsm.Snapshot()
}

// Restore stops the log if it fails, because the state may be half replaced.
func (f raftFSM) Restore(snapshot io.ReadCloser) error {
	err := errors.Join(f.log.fsm.Restore(snapshot), snapshot.Close())
	if err != nil {
		f.log.fail(fmt.Errorf("restore snapshot: %w", err))
	}
	return err
}
