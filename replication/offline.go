package replication

import (
	"path/filepath"

	"serasi/replication/internal/fsm"
	"serasi/replication/internal/instance"
	"serasi/replication/ledger"
)

// Verify replays the whole ledger in a data folder, from its genesis into a file
// of its own that is removed after: every signature, every rule and every hash
// of the chain. It then compares every stored row with the replay. It changes nothing.
// If the node runs, it works on a copy of the
// file, up to the last event that was written there.
//
// The error wraps ErrDamaged if the file is damaged, and also ledger.ErrSnapshot if its history is not a true one.
func Verify(dir string) (h ledger.SnapshotHeader, err error) {
	return fsm.VerifyFolder(dir, func(ledger.View) {})
}

// VerifyAt is Verify that returns event n as well, for comparing it with what another
// balai has. It is zero if the ledger does not go so far.
func VerifyAt(dir string, n uint64) (h ledger.SnapshotHeader, e ledger.Event, err error) {
	h, err = fsm.VerifyFolder(dir, func(v ledger.View) { e, _ = v.Event(n) })
	return h, e, err
}

// SigningKeys verifies the ledger in dir as Verify does, and returns all keys that each member ever had.
func SigningKeys(dir string) (map[ledger.NodeID]ledger.Keys, error) {
	all := map[ledger.NodeID]ledger.Keys{}
	err := fsm.ReplayFolder(dir, func(v ledger.View) {
		for _, m := range v.Members() {
			all[m.Code] = v.Keys(m.Code)
		}
	})
	return all, err
}

// Peek shows the ledger in a data folder whose node does not run, as it lies on
// the disk and without replaying it; what comes of it must not decide anything.
// The error says so if the file is damaged or in use.
func Peek(dir string, look func(ledger.View) error) error {
	return fsm.Peek(dir, look)
}

// AbstentionIn returns what the stopped node in dir has stored against its own vote.
func AbstentionIn(dir string, id ledger.RaftID) Abstention {
	s, err := instance.ReadState(filepath.Join(dir, "instance"))
	if err != nil || s.Raft != id {
		return ""
	}
	return Abstention(s.Abstention())
}
