package storage

import (
	"errors"
	"fmt"
	"io"
	"sync/atomic"

	"github.com/hashicorp/raft"

	"serasi/replication/ledger"
)

// SnapshotStore is raft's store of snapshots with one rule more: what comes from
// another node is replayed and verified before it counts. Raft keeps a snapshot
// first and asks later, and a bad one would poison the next start.
type SnapshotStore struct {
	*raft.FileSnapshotStore
	conf   Config
	latest atomic.Uint64
}

// LatestIndex returns the index of the newest snapshot without using the disk.
func (s *SnapshotStore) LatestIndex() uint64 { return s.latest.Load() }

// Create implements raft.SnapshotStore.
func (s *SnapshotStore) Create(
	v raft.SnapshotVersion, index, term uint64, conf raft.Configuration, confIndex uint64, trans raft.Transport,
) (raft.SnapshotSink, error) {
	inner, err := s.FileSnapshotStore.Create(v, index, term, conf, confIndex, trans)
	if err != nil {
		return nil, err
	}
	return &sink{SnapshotSink: inner, store: s, meta: raft.SnapshotMeta{Index: index, Term: term, Configuration: conf}}, nil
}

// sink takes one snapshot. It verifies unless own says that it is ours.
type sink struct {
	raft.SnapshotSink
	store *SnapshotStore
	meta  raft.SnapshotMeta

	isLocal bool
	feed    *io.PipeWriter // to the verification; nil before the first byte
	done    chan error     // its outcome
}

func (k *sink) Write(p []byte) (int, error) {
	if !k.isLocal && k.feed == nil {
		var out *io.PipeReader
		out, k.feed = io.Pipe()
		k.done = make(chan error, 1)
		go func() { k.done <- k.verify(out) }() // ends with the feed; Close and Cancel wait
	}
	if k.feed != nil {
		if _, err := k.feed.Write(p); err != nil {
			return 0, err
		}
	}
	defer k.store.conf.Watchdog.Watch("writing a snapshot")()
	return k.SnapshotSink.Write(p)
}

func (k *sink) verify(in *io.PipeReader) error {
	err := k.store.conf.VerifySnapshot(k.meta, in)
	_ = in.CloseWithError(err) // lets the writer see why nobody reads on
	return err
}

// MarkLocal spares the verification, because this node's state machine writes the snapshot. It returns what Raft asked for.
func (k *sink) MarkLocal() raft.SnapshotMeta {
	k.isLocal = true
	return k.meta
}

func (k *sink) finishVerifying(why error) error {
	if k.feed == nil {
		return nil
	}
	_ = k.feed.CloseWithError(why) // never fails; nil is the end of the snapshot
	k.feed = nil
	return <-k.done
}

// Close keeps the snapshot, if it is ours or true.
func (k *sink) Close() error {
	if !k.isLocal && k.feed == nil && k.done == nil {
		return errors.Join(fmt.Errorf("%w: empty", ledger.ErrSnapshot), k.SnapshotSink.Cancel())
	}
	if err := k.finishVerifying(nil); err != nil {
		return errors.Join(err, k.SnapshotSink.Cancel())
	}
	defer k.store.conf.Watchdog.Watch("keeping a snapshot")()
	err := k.SnapshotSink.Close()
	if err == nil {
		k.store.latest.Store(k.meta.Index)
	}
	return err
}

// Cancel drops the snapshot. After a Close that failed it does nothing more.
func (k *sink) Cancel() error {
	_ = k.finishVerifying(errors.New("cancelled")) // the reason is the caller's
	return k.SnapshotSink.Cancel()
}
