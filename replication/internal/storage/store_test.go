package storage_test

import (
	"errors"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"serasi/replication/internal/disk"
	"serasi/replication/internal/storage"
)

var errInjected = errors.New("injected")

func open(t *testing.T, c storage.Config) *storage.Store {
	t.Helper()
	c.SegmentSize, c.Logger, c.Watchdog = 32<<10, hclog.NewNullLogger(), disk.NewWatchdog(time.Minute, nil)
	store, err := storage.OpenChecked(t.TempDir(), c)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = store.Close() })
	return store
}

func TestNothingIsWrittenAfterAFault(t *testing.T) {
	next, faults := errInjected, 0
	store := open(t, storage.Config{FailPoint: func(string) error { return next }, OnFault: func(error) { faults++ }})
	for range 2 {
		if err := store.WAL.StoreLog(&raft.Log{Index: 1, Term: 1}); !errors.Is(err, disk.ErrDisk) {
			t.Errorf("the append says: %v", err)
		}
		next = nil
	}
	if last, _ := store.WAL.LastIndex(); last != 0 || faults != 1 {
		t.Errorf("the log ends at %d, and %d faults were reported", last, faults)
	}
}

func TestOnlyAVerifiedSnapshotIsKept(t *testing.T) {
	store := open(t, storage.Config{VerifySnapshot: func(_ raft.SnapshotMeta, in io.Reader) error {
		if content, _ := io.ReadAll(in); string(content) != "true" {
			return errInjected
		}
		return nil
	}})
	for i, content := range []string{"true", "forged", ""} {
		sink, err := store.Snapshots.Create(raft.SnapshotVersionMax, uint64(1+i), 1, raft.Configuration{}, 1, nil)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := io.Copy(sink, strings.NewReader(content)); err != nil {
			t.Fatal(err)
		}
		if err := sink.Close(); (err == nil) != (content == "true") {
			t.Errorf("the snapshot %q: %v", content, err)
		}
	}
	if bounds, err := store.Bounds(); err != nil || bounds.Snapshot != 1 {
		t.Errorf("it keeps %+v, %v", bounds, err)
	}
}
