// Package replication replicates the ledger to all nodes with hashicorp/raft. Most callers want [Open], [Log.Propose],
// [Log.Since] and [Log.Subscribe]. It knows no cases or people, and leaves certificates to its [Network].
//
// # Parts
//
// [Log] connects these parts, and none of them refers to it:
//
//	participation       whether a node may answer, vote, lead or propose: one table, in rules.go
//	internal/instance   keeps the facts for that decision
//	internal/fsm        the state machine and its file, ledger.db
//	internal/storage    Raft's log, term, vote and snapshots
//	internal/transport  Raft's calls, and the checks that each call and answer must pass
//
// Package ledger has the rules that the state machine applies, and voting chooses the voters. Packages pages and
// internal/disk detect damaged files and a disk that hangs.
//
// # The path of a command
//
//  1. It is forwarded to the leader, which adds the time (propose.go).
//  2. It is verified by the leader and by each follower before Raft sees it (internal/fsm/verify.go, called from
//     propose.go and internal/transport/verify.go). So no leader can forge a command.
//  3. It is stored in Raft's log (internal/storage/wal.go), and is committed once a majority has it on disk.
//  4. It is applied in memory (internal/fsm/apply.go), and the proposer gets the result.
//  5. It is flushed to ledger.db (internal/fsm/flush.go). Readers see only flushed state (read.go).
//
// # Why a restored node may not vote
//
// Raft is safe only while each voter remembers its votes and the entries that it has acknowledged. A restored node has
// forgotten both, and could help elect a leader that lacks a committed entry. So it returns as a new instance (also
// called an incarnation) with a new Raft id. It votes only after a majority without it has removed the old id and
// added the new one.
//
// A node can also forget without being restored. At each start it compares its files with each other (datadir.go), and
// asks the voters what they remember of it (confirm.go). While it runs, it replays its history (check.go) and compares
// it with the others' (compare.go). The ways back are in repair.go, rejoin.go and, if most voters are lost, recover.go.
//
// DESIGN.md lists each fault with its safeguard and its test.
package replication
