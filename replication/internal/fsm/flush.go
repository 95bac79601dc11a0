package fsm

import (
	"context"
	"fmt"
	"time"

	"go.etcd.io/bbolt"

	"serasi/replication/internal/disk"
	"serasi/replication/ledger"
)

// Flushes of ledger.db share the disk with Raft's log, on which every commit waits. So after each flush, the flusher pauses
// for a multiple of the time that the flush took. A caller that cannot wait for that, such as Log.Fresh, calls Flush itself.
const (
	// pauseFactor is how many times as long as a flush the pause after it lasts, up to maxPause.
	pauseFactor = 16
	maxPause    = 250 * time.Millisecond

	// maxSkippedPause is how much pause the flusher may skip after being idle, so that the few commands of one handoff step
	// are flushed at once.
	maxSkippedPause = 4 * maxPause
)

// Under load the flusher pauses longer. Each flush rewrites the last page of every kind of row and the pages above it, so
// a few large flushes write much less than many small ones.
const (
	// A flush of at least busyRows rows, which is about ten commands, is followed by a pause of busyPauseFactor times its duration.
	busyRows        = 50
	busyPauseFactor = 64

	// After a flush of at least overloadRows rows, the pause may last up to maxOverloadPause instead of maxPause.
	overloadRows     = 500
	maxOverloadPause = time.Second
)

// RunFlusher writes applied changes to ledger.db in the background, until ctx ends.
func (sm *FSM) RunFlusher(ctx context.Context) {
	var pauseOwed time.Duration // pauseOwed is the sum of the pauses that were due and have not been waited out.
	lastFlushEnded := time.Now()
	for {
		select {
		case <-ctx.Done():
			return
		case <-sm.flushDue:
		}
		start := time.Now()
		rows := sm.PendingRows()
		sm.Flush()
		pause := pauseAfterFlush(rows, time.Since(start))

		// Any time between two flushes counts as pause, so an idle flusher soon owes nothing.
		timeBetweenFlushes := start.Sub(lastFlushEnded)
		pauseOwed = max(0, pauseOwed-timeBetweenFlushes) + pause
		lastFlushEnded = time.Now()
		maySkipPause := rows < busyRows && pauseOwed <= maxSkippedPause
		if maySkipPause {
			continue
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(pause):
		}
	}
}

// pauseAfterFlush returns how long the flusher should pause after a flush that wrote so many rows and took so long.
func pauseAfterFlush(rows int, took time.Duration) time.Duration {
	switch {
	case rows >= overloadRows:
		return min(busyPauseFactor*took, maxOverloadPause)
	case rows >= busyRows:
		return min(busyPauseFactor*took, maxPause)
	default:
		return min(pauseFactor*took, maxPause)
	}
}

// wakeFlusher tells RunFlusher that there are changes to write. It never blocks.
func (sm *FSM) wakeFlusher() {
	select {
	case sm.flushDue <- struct{}{}:
	default:
	}
}

// A flushBatch is what one flush writes to ledger.db in one transaction: the changed rows, and the Raft position up to which
// they were applied.
type flushBatch struct {
	rows        *Layer
	index, term uint64
	runs        []termRun
	seen        map[ledger.RaftID]Position
}

// Flush writes everything that was applied before the call to ledger.db. If the write fails, the state machine stops for
// good, because the page cache may then hold data that never reached the disk.
func (sm *FSM) Flush() {
	sm.fileLock <- struct{}{}
	defer func() { <-sm.fileLock }()
	batch, ok := sm.takeBatch()
	if !ok {
		return
	}
	flushed, err := sm.writeBatch(batch)
	if err != nil {
		sm.stopAfterFailedFlush(err)
		return
	}
	// The rows of the batch can be read from the file now, so their copy in memory is dropped.
	sm.mu.Lock()
	sm.flushing = nil
	sm.mu.Unlock()
	sm.flushed.Store(&flushed)
	sm.conf.OnFlush()
}

func (sm *FSM) stopAfterFailedFlush(err error) {
	sm.mu.Lock()
	sm.broken = true
	sm.mu.Unlock()
	sm.conf.OnFault(fmt.Errorf("%w: ledger.db: %w", disk.ErrDisk, err))
}

// takeBatch sets the unwritten changes aside for a flush and starts an empty layer, so that applying can go on during the
// write. It reports false if there is nothing to write, or if the state machine has stopped.
func (sm *FSM) takeBatch() (flushBatch, bool) {
	sm.mu.Lock()
	defer sm.mu.Unlock()
	if !sm.dirty || sm.broken {
		return flushBatch{}, false
	}
	sm.flushing = sm.active
	sm.active = &Layer{}
	sm.dirty = false
	batch := flushBatch{rows: sm.flushing, index: sm.applied.Load(), term: sm.term}
	batch.seen = sm.Promises.take(batch.index, batch.term)
	// A run is a range of entries with the same Raft term. Only the runs that have grown since the last flush are written.
	flushedIndex := sm.flushed.Load().Index
	for i := len(sm.runs); i > 0 && sm.runs[i-1].last > flushedIndex; i-- {
		batch.runs = append(batch.runs, sm.runs[i-1])
	}
	return batch, true
}

// writeBatch commits a batch to ledger.db, and returns the position that the file has then reached.
func (sm *FSM) writeBatch(batch flushBatch) (flushed Mark, err error) {
	defer disk.RecoverDamage(&err, disk.TrapFaults())
	defer sm.conf.Watchdog.Watch("writing ledger.db")()
	if err := sm.conf.FailPoint("fsm.before-flush"); err != nil {
		return flushed, err
	}
	err = sm.db.Load().Update(func(tx *bbolt.Tx) error {
		if err := sm.putBatch(tx, batch); err != nil {
			return err
		}
		flushed = readMark(tx)
		return nil
	})
	if err != nil {
		return flushed, err
	}
	return flushed, sm.conf.FailPoint("fsm.after-flush")
}

// putBatch writes the rows and the applied index in the same transaction. After a crash, the file therefore says exactly
// which entries Raft must apply again.
func (sm *FSM) putBatch(tx *bbolt.Tx, batch flushBatch) error {
	kv, err := rowsToWrite(tx, sm.slotsOf(tx))
	if err != nil {
		return err
	}
	batch.rows.writeTo(kv)
	if kv.err != nil {
		return kv.err
	}
	for _, r := range batch.runs {
		if err := tx.Bucket(runsBucket).Put(be(r.first), be(r.last, r.term)); err != nil {
			return err
		}
	}
	for id, p := range batch.seen {
		if err := tx.Bucket(seenBucket).Put(id[:], be(p.Term, p.Floor)); err != nil {
			return err
		}
	}
	return tx.Bucket(metaBucket).Put(appliedKey, be(batch.index, batch.term))
}

// writeTo writes the layer's rows to kv in key order, because bbolt's B+tree inserts sorted keys fastest.
func (y *Layer) writeTo(kv ledger.KV) {
	for _, t := range y.tables {
		if t == nil {
			continue
		}
		// The loop needs its own sorted copy of the keys, because a concurrent scan may be sorting t.keys.
		for _, k := range t.sortedKeys() {
			if v := t.rows[k]; v != nil {
				kv.Put([]byte(k), v)
			} else {
				kv.Delete([]byte(k))
			}
		}
	}
}
