package fsm

import (
	"errors"

	"github.com/hashicorp/raft"
	"go.etcd.io/bbolt"

	"serasi/replication/internal/disk"
	"serasi/replication/ledger"
)

// snapshot is the state at one moment, as raft wants it for a snapshot.
type snapshot struct {
	sm *FSM
	tx *bbolt.Tx
}

// Snapshot returns the present state. It flushes first, so that a snapshot never holds less than its index says.
func (sm *FSM) Snapshot() (raft.FSMSnapshot, error) {
	sm.Flush()
	if sm.Flushed().Index < sm.Applied() {
		return nil, disk.ErrDisk
	}
	tx, err := sm.begin()
	if err != nil {
		return nil, err
	}
	return snapshot{sm, tx}, nil
}

// A localSink can take this node's own state without verifying it.
type localSink interface {
	MarkLocal() raft.SnapshotMeta
}

// Persist writes the state. The snapshot carries its own index: raft does not
// tell it to whoever restores.
func (s snapshot) Persist(to raft.SnapshotSink) (err error) {
	defer disk.RecoverDamage(&err, disk.TrapFaults())
	local, ok := to.(localSink)
	if !ok {
		return errors.New("snapshot sink is not ours")
	}
	if s.tx.DB() != s.sm.db.Load() {
		return errors.New("another snapshot took the place of this state") // raft would believe itself back there
	}
	meta := local.MarkLocal()
	if hasFormerVoter(meta.Configuration, viewOnce(s.tx)) {
		return errFormerVoter
	}
	at := readMark(s.tx)
	if meta.Index > at.Index { // what lies between never reaches the state machine
		at.Index, at.Term = meta.Index, meta.Term
		s.sm.advanceApplied(meta.Index, meta.Term)
	}
	if err := ledger.WriteSnapshot(to, viewOnce(s.tx), at.Index, at.Term); err != nil {
		return err
	}
	return s.sm.conf.FailPoint("snapshot.written")
}

// Release implements raft.FSMSnapshot.
func (s snapshot) Release() { _ = s.tx.Rollback() } // it only reads

var errFormerVoter = errors.New("put off until raft's voters are those of the ledger")

// hasFormerVoter reports whether raft still counts a vote that the ledger has taken away. A newcomer cannot tell
// such a configuration from a forged one, and would refuse the snapshot.
func hasFormerVoter(conf raft.Configuration, v ledger.View) bool {
	for _, s := range conf.Servers {
		m, _ := v.Member(ledger.NodeID(s.Address))
		if s.Suffrage == raft.Voter && (!m.Voter || ServerID(m.Raft) != s.ID) {
			return true
		}
	}
	return false
}
