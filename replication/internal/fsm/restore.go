package fsm

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"sync"

	"go.etcd.io/bbolt"

	"serasi/replication/internal/disk"
	"serasi/replication/ledger"
)

// rebuild replays a snapshot into a fresh ledger.db beside the present one and
// verifies all of it. accept checks the outcome before the file counts. What is
// left is a synced file under path, or nothing.
func (sm *FSM) rebuild(path string, in io.Reader, witness Mark, accept func(*Roster) error) (h ledger.SnapshotHeader, err error) {
	if err := os.Remove(path); err != nil && !errors.Is(err, os.ErrNotExist) {
		return h, err
	}
	opts := boltOptions()
	opts.NoSync = true // a crash leaves a file nobody uses
	db, err := bbolt.Open(path, 0o600, opts)
	if err != nil {
		return h, err
	}
	h, err = sm.replay(db, in, witness, accept)
	if err == nil {
		err = sm.syncRebuilt(db)
	}
	if err = errors.Join(err, db.Close()); err != nil {
		err = errors.Join(err, os.Remove(path))
	}
	return h, err
}

// syncEvery is how many bytes of a rebuilt ledger.db wait for the disk at most. Even a
// slow disk syncs them well within the watchdog's limit, however long the history is.
const syncEvery = 4 << 20

func (sm *FSM) syncRebuilt(db *bbolt.DB) error {
	defer sm.conf.Watchdog.Watch("syncing a rebuilt ledger.db")()
	return errors.Join(sm.conf.FailPoint("snapshot.sync"), db.Sync())
}

func (sm *FSM) replay(db *bbolt.DB, in io.Reader, witness Mark, accept func(*Roster) error) (ledger.SnapshotHeader, error) {
	if err := db.Update(func(tx *bbolt.Tx) error { return createBuckets(tx, sm.owner) }); err != nil {
		return ledger.SnapshotHeader{}, err
	}
	r := ledger.Replay{
		Federation:  ledger.Hash(sm.owner[:32]),
		Verify:      sm.VerifySignature,
		Each:        onAllCores,
		Witness:     witness.Event,
		WitnessHash: witness.Head,
	}
	synced, slots := int64(0), new(custodySlots)
	r.Update = func(f func(ledger.KV) error) error {
		err := writeRows(db, slots, f)
		stats := db.Stats()
		if wrote := stats.TxStats.GetPageAlloc(); err == nil && wrote-synced > syncEvery {
			synced, err = wrote, sm.syncRebuilt(db)
		}
		return err
	}
	h, err := r.Read(in)
	if err != nil {
		return h, err
	}
	var members *Roster
	err = db.View(func(tx *bbolt.Tx) error {
		members = newRoster(readHot(readerOn(tx, slots)), h.Events)
		return nil
	})
	if err != nil {
		return h, err
	}
	if err := accept(members); err != nil {
		return h, err
	}
	return h, db.Update(func(tx *bbolt.Tx) error {
		if err := tx.Bucket(metaBucket).Put(appliedKey, be(h.Index, h.Term)); err != nil {
			return err
		}
		return tx.Bucket(runsBucket).Put(be(h.Index), be(h.Index, h.Term))
	})
}

// witness is the last event here that a history with so many events must
// contain.
func (sm *FSM) witness(events uint64) (at Mark) {
	if here := sm.flushed.Load(); here.Event <= events {
		return *here
	}
	return Mark{}
}

// Restore makes the snapshot in rc the state. A file that was built and verified
// while the snapshot came in is used if it is of the same snapshot.
func (sm *FSM) Restore(rc io.Reader) error {
	var head bytes.Buffer
	h, err := ledger.ReadSnapshotHeader(io.TeeReader(rc, &head))
	if err != nil {
		return err
	}
	sm.fileLock <- struct{}{}
	defer func() { <-sm.fileLock }()
	if ready := sm.staged.Swap(nil); ready == nil || *ready != h {
		// It is from our own disk, and was checked when it came.
		if _, err := sm.rebuild(sm.path+".new", io.MultiReader(&head, rc), sm.witness(h.Events), acceptAny); err != nil {
			return err
		}
	}
	if err := sm.conf.FailPoint("snapshot.before-rename"); err != nil {
		return err
	}
	if err := disk.Rename(sm.path+".new", sm.path); err != nil {
		return fmt.Errorf("exchange ledger.db: %w", err)
	}
	old := sm.db.Load()
	if err := sm.Open(); err != nil {
		return err
	}
	sm.conf.OnFlush()
	// Its last reader may be a snapshot that waits for raft, which waits for us.
	sm.retired.Go(func() { _ = old.Close() }) // nobody needs it any more
	return nil
}

// onAllCores runs f for 0 to n-1 on all cores, and returns when all have
// returned.
func onAllCores(n int, f func(i int)) {
	var work sync.WaitGroup
	for lane, lanes := 0, runtime.GOMAXPROCS(0); lane < lanes; lane++ {
		work.Go(func() {
			for i := lane; i < n; i += lanes {
				f(i)
			}
		})
	}
	work.Wait()
}

// StageSnapshot replays and verifies another node's snapshot, and leaves ledger.db.new ready for Restore.
// index is where the sender says that it ends. accept checks the members that it results in.
func (sm *FSM) StageSnapshot(in io.Reader, index uint64, accept func(*Roster) error) error {
	var head bytes.Buffer
	h, err := ledger.ReadSnapshotHeader(io.TeeReader(in, &head))
	if err != nil {
		return err
	}
	if h.Index < index || h.Events < sm.Flushed().Event {
		return fmt.Errorf("%w: older than it says, or than what is known here", ledger.ErrSnapshot)
	}
	h, err = sm.rebuild(sm.path+".new", io.MultiReader(&head, in), sm.witness(h.Events), accept)
	if err != nil {
		return err
	}
	sm.staged.Store(&h)
	return nil
}
func acceptAny(*Roster) error { return nil }
