package replication

import (
	"context"
	"fmt"
	"time"

	"go.etcd.io/bbolt"

	"serasi/replication/ledger"
)

// Between two flushes lies at least a multiple of what the last one took, so that a busy
// group spends its disk on the log and an idle one writes at once. A caller that cannot
// wait, such as Fresh, flushes by itself.
const (
	flushShare = 16
	flushLimit = 250 * time.Millisecond
)

// During a stream of commands the multiple is larger, and during a flood the limit too: each flush
// rewrites the last page of every kind of row and the pages above it, and holds up the syncs of the log.
const (
	streamRows  = 50 // about ten commands
	streamShare = 64
	floodRows   = 500
	floodLimit  = time.Second
)

// runFlusher flushes whenever there is something, until ctx ends.
func (b *book) runFlusher(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-b.kick:
		}
		start, rows := time.Now(), b.pendingRows()
		b.flush()
		select {
		case <-ctx.Done():
			return
		case <-time.After(pauseAfterFlush(rows, time.Since(start))):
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
func (b *book) wakeFlusher() {
	select {
	case b.kick <- struct{}{}:
	default:
	}
}

// flushBatch is what one flush writes.
type flushBatch struct {
	rows        *layer
	index, term uint64
	runs        []run
	seen        map[ledger.RaftID]position
}

// flush writes all that was applied before the call. A fault ends the log: the
// page cache may now say what the disk does not.
func (b *book) flush() {
	b.turn <- struct{}{}
	defer func() { <-b.turn }()
	h, any := b.take()
	if !any {
		return
	}
	at, err := b.write(h)
	b.mu.Lock()
	if err == nil {
		b.flushing = nil
	} else {
		b.broken = true
	}
	b.mu.Unlock()
	if err != nil {
		b.fail(fmt.Errorf("%w: ledger.db: %w", ErrDisk, err))
		return
	}
	b.flushed.Store(&at)
	b.rang()
}

func (b *book) take() (flushBatch, bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if !b.dirty || b.broken {
		return flushBatch{}, false
	}
	b.flushing, b.active, b.dirty = b.active, &layer{}, false
	h := flushBatch{rows: b.flushing, index: b.applied.Load(), term: b.term}
	h.seen = b.promises.take(h.index, h.term)
	before := b.flushed.Load().index
	for i := len(b.runs); i > 0 && b.runs[i-1].last > before; i-- {
		h.runs = append(h.runs, b.runs[i-1])
	}
	return h, true
}

func (b *book) write(h flushBatch) (at mark, err error) {
	defer recoverDamage(&err, trapFaults())
	defer b.dog.watch("writing ledger.db")()
	if err := b.point("fsm.before-flush"); err != nil {
		return at, err
	}
	err = b.db.Load().Update(func(tx *bbolt.Tx) error {
		kv, err := rowsToWrite(tx, b.slotsOf(tx))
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
			if err := tx.Bucket(seenBucket).Put(id[:], be(p.term, p.floor)); err != nil {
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
	return at, b.point("fsm.after-flush")
}

// writeTo writes the rows in order, which is what a tree likes best.
func (y *layer) writeTo(kv ledger.KV) {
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
