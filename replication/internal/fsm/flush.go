package fsm

import (
	"context"
	"fmt"
	"time"

	"go.etcd.io/bbolt"

	"serasi/replication/internal/disk"
	"serasi/replication/ledger"
)

// A flush writes applied changes to ledger.db, on the same disk as Raft's log, for which every commit waits. So the background
// flusher pauses after each flush, for a multiple of the time that it took. A caller that cannot wait calls Flush itself.
const (
	// pauseFactor is how many times as long as a flush the pause after it lasts, up to maxPause.
	pauseFactor = 16
	maxPause    = 250 * time.Millisecond

	// maxSkippedPause is how much of its pauses between disk writes the flusher may skip after being idle, so that the
	// few commands of one step of a transfer are written without delay.
	maxSkippedPause = 4 * maxPause
)

// Under load, the pauses between writes of ledger.db are longer. Each write replaces the last B+tree page of every
// kind of row and the pages above it, so a few large writes cost much less than many small ones.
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

// takeBatch sets the unwritten changes aside for a write to disk, and collects new ones separately, so that applying
// can go on during that write. It reports false if there is nothing to write, or if the state machine has stopped.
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
	// sm.runs lists the ranges of entries that share a Raft term. Only the ranges that have grown since the last flush are written.
	flushedIndex := sm.flushed.Load().Index
	for i := len(sm.runs); i > 0 && sm.runs[i-1].last > flushedIndex; i-- {
		batch.runs = append(batch.runs, sm.runs[i-1])
	}
	return batch, true
}

// writeBatch commits applied changes to ledger.db, and returns how far that file has then followed the Raft log.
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

// writeTo writes these changed rows to kv in key order, because bbolt's B+tree inserts sorted keys fastest.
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
