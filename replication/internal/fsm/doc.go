// Package fsm is Raft's state machine. It applies committed entries by the rules of package ledger, and keeps the
// result in the bbolt file ledger.db.
//
// A command is verified in verify.go, applied in memory in apply.go, and written in flush.go. A snapshot is the whole
// history: snapshot.go writes one, and restore.go replays one without trusting its sender. check.go finds damage in the
// file, and repair.go rebuilds it.
package fsm
