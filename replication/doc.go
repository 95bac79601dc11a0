// Package replication replicates the ledger to all nodes with hashicorp/raft. Most callers want [Open], [Replica.Propose],
// [Replica.Since] and [Replica.Subscribe]. It knows nothing of cases or people, and its [Network] authenticates the other nodes.
//
// # Parts
//
// [Replica] is this node's replica of the ledger. It connects the following packages, none of which refers back to it:
//
//	participation       decides whether a node may answer, vote, lead or propose, by the table in rules.go
//	internal/instance   keeps the facts that the decision needs, such as whether the node was restored
//	internal/fsm        applies committed entries, and writes the result to ledger.db
//	internal/storage    stores Raft's log, term, vote and snapshots
//	internal/transport  sends and receives Raft's calls, and checks each call and answer
//
// Package ledger has the rules that the state machine applies, and voting chooses the voters. Packages pages and
// internal/disk detect damaged files and a disk that hangs.
//
// # The path of a command
//
//  1. The proposing node forwards the signed command to the leader, which adds the time (propose.go).
//  2. The leader and each follower verify the signature before Raft sees the command (internal/fsm/verify.go, called
//     from propose.go and internal/transport/verify.go). So no leader can forge a command.
//  3. Raft stores the command in its log (internal/storage/wal.go), and commits it once a majority has it on disk.
//  4. Every node applies the command in memory (internal/fsm/apply.go), and the proposer gets the result.
//  5. Every node flushes the changes to ledger.db (internal/fsm/flush.go). Readers see only flushed state (read.go).
//
// If the proposer crashes or the result is lost, the proposer sends the same bytes again. The ledger recognises a command
// that it has already applied, and returns its first result, so the command takes effect only once.
//
// # Who votes and who leads
//
// The ledger names the voters (members.go), and the leader makes Raft's configuration follow it (configuration.go). Before a
// command takes a voter out, the leader makes sure that the others are still a majority (departure.go). A voter with a
// wrong clock, a slow disk or no address leads only if no other does (preference.go).
//
// # Why a restored node may not vote
//
// Raft is safe only while each voter remembers its votes and the entries that it has acknowledged. A restored node has
// forgotten both, and could help elect a leader that lacks a committed entry. So it returns as a new instance (also
// called an incarnation) with a new Raft id. It votes only after a majority without it has removed the old id and
// added the new one.
//
// A node can also lose state without being restored, for example through a damaged disk. To notice that, it compares its
// files with each other at each start (datadir.go), and asks the voters what they remember of it (confirm.go). While it
// runs, it replays its history (check.go) and compares it with the others' (compare.go). A node that has lost state
// returns through repair.go or rejoin.go. If most voters are lost, recover.go starts a new group.
//
// DESIGN.md lists each fault with its safeguard and its test.
package replication
