package fsm

import (
	"context"
	"fmt"
	"time"

	"go.etcd.io/bbolt"

	"serasi/replication/internal/disk"
	"serasi/replication/ledger"
)

// Between two flushes lies at least a multiple of what the last one took, so that a busy
// group spends its disk on the log and an idle one writes at once. A caller that cannot
// wait, such as Fresh, flushes by itself.
const (
	flushShare = 16
	flushLimit = 250 * time.Millisecond
	flushBurst = 4 * flushLimit // of pauses are left out after a quiet time: a step of a handoff is a few commands in a row
)

// During a stream of commands the multiple is larger, and during a flood the limit too: each flush
// rewrites the last page of every kind of row and the pages above it, and holds up the syncs of the log.
const (
	streamRows  = 50 // about ten commands
	streamShare = 64
	floodRows   = 500
	floodLimit  = time.Second
)

// RunFlusher flushes whenever there is something, until ctx ends.
func (sm *FSM) RunFlusher(ctx context.Context) {
	var owed time.Duration // pauses that were left out
	last := time.Now()
	for {
		select {
		case <-ctx.Done():
			return
		case <-sm.flushDue:
		}
		start, rows := time.Now(), sm.PendingRows()
		sm.Flush()
		pause := pauseAfterFlush(rows, time.Since(start))
		owed = max(0, owed-start.Sub(last)) + pause
		last = time.Now()
		if rows < streamRows && owed <= flushBurst {
			continue
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(pause):
		}
	}
}

func pauseAfterFlush(rows int, took time.Duration) time.Duration {
	switch {
	case rows >= floodRows:
		return min(streamShare*took, floodLimit)
	case rows >= streamRows:
		return min(streamShare*took, flushLimit)
	default:
		return min(flushShare*took, flushLimit)
	}
}

// wakeFlusher lets the flusher know; it never waits.
func (sm *FSM) wakeFlusher() {
	select {
	case sm.flushDue <- struct{}{}:
	default:
	}
}

// flushBatch is what one flush writes.
type flushBatch struct {
	rows        *Layer
	index, term uint64
	runs        []termRun
	seen        map[ledger.RaftID]Position
}

// Flush writes all that was applied before the call. A fault ends the log: the
// page cache may now say what the disk does not.
func (sm *FSM) Flush() {
	sm.fileLock <- struct{}{}
	defer func() { <-sm.fileLock }()
	h, any := sm.takeBatch()
	if !any {
		return
	}
	at, err := sm.write(h)
	sm.mu.Lock()
	if err == nil {
		sm.flushing = nil
	} else {
		sm.broken = true
	}
	sm.mu.Unlock()
	if err != nil {
		sm.conf.OnFault(fmt.Errorf("%w: ledger.db: %w", disk.ErrDisk, err))
		return
	}
	sm.flushed.Store(&at)
	sm.conf.OnFlush()
}

func (sm *FSM) takeBatch() (flushBatch, bool) {
	sm.mu.Lock()
	defer sm.mu.Unlock()
	if !sm.dirty || sm.broken {
		return flushBatch{}, false
	}
	sm.flushing, sm.active, sm.dirty = sm.active, &Layer{}, false
	h := flushBatch{rows: sm.flushing, index: sm.applied.Load(), term: sm.term}
	h.seen = sm.Promises.take(h.index, h.term)
	before := sm.flushed.Load().Index
	for i := len(sm.runs); i > 0 && sm.runs[i-1].last > before; i-- {
		h.runs = append(h.runs, sm.runs[i-1])
	}
	return h, true
}

func (sm *FSM) write(h flushBatch) (at Mark, err error) {
	defer disk.RecoverDamage(&err, disk.TrapFaults())
	defer sm.conf.Watchdog.Watch("writing ledger.db")()
	if err := sm.conf.Point("fsm.before-flush"); err != nil {
		return at, err
	}
	err = sm.db.Load().Update(func(tx *bbolt.Tx) error {
		kv, err := rowsToWrite(tx, sm.slotsOf(tx))
		if err != nil {
			return err
		}
		h.rows.writeTo(kv)
		if kv.err != nil {
			return kv.err
		}
		for _, r := range h.runs {
			if err := tx.Bucket(runsBucket).Put(be(r.first), be(r.last, r.term)); err != nil {
				return err
			}
		}
		for id, p := range h.seen {
			if err := tx.Bucket(seenBucket).Put(id[:], be(p.Term, p.Floor)); err != nil {
				return err
			}
		}
		if err := tx.Bucket(metaBucket).Put(appliedKey, be(h.index, h.term)); err != nil {
			return err
		}
		at = readMark(tx)
		return nil
	})
	if err != nil {
		return at, err
	}
	return at, sm.conf.Point("fsm.after-flush")
}

// writeTo writes the rows in order, which is what a tree likes best.
func (y *Layer) writeTo(kv ledger.KV) {
	for _, t := range y.tables {
		if t == nil {
			continue
		}
		for _, k := range t.sortedKeys() { // not t.keys, which a scan may sort meanwhile
			if v := t.rows[k]; v != nil {
				kv.Put([]byte(k), v)
			} else {
				kv.Delete([]byte(k))
			}
		}
	}
}
