// Package storage keeps Raft's log, term, vote and snapshots on disk, with raft-wal and Raft's file snapshot store.
//
// It adds three things to those. The first failed write stops all later ones (wal.go). Another node's snapshot is
// verified before it is kept (snapshots.go). Files are read through before Raft starts on them (check.go).
package storage
