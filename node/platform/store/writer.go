package store

import (
	"errors"
	"fmt"
	"runtime"
	"runtime/debug"
	"slices"
	"sync"
	"time"

	"serasi/node/domain/data/table"
)

// runWriter is the one goroutine that commits. It ends when the queue is closed and
// empty, and leaves all commits in node.db.
func (db *DB) runWriter() {
	var jobs []*job
	inOrder := false
	defer close(db.written)
	defer func() {
		_ = db.awaitCheckpoint() // a checkpoint ends before its writer
		if inOrder {
			return
		}
		// Only a function that ends this goroutine (runtime.Goexit, as
		// testing.T.Fatal does) comes here. Nobody may wait for ever.
		_ = db.fail(errors.New("store: a transaction ended the writer"))
		for _, j := range slices.Concat(jobs, db.queue.stop(db.broken())) {
			select {
			case <-j.done:
			default:
				j.answer(db.broken())
			}
		}
	}()
	for {
		jobs = db.queue.take(db.lastGroup, db.cfg.MaxGroup, db.journals.syncTook)
		if jobs == nil {
			break
		}
		if jobs[0].alone != nil {
			db.runAlone(jobs[0])
			continue
		}
		db.figures.begin()
		for next := 0; next < len(jobs); {
			next = db.commit(&jobs, next)
		}
		db.lastGroup = len(jobs)
		db.figures.commit(len(jobs))
	}
	if db.broken() == nil {
		_ = db.checkpointAll() // what fails here is taken from the journal at the next start
	}
	inOrder = true
}

func (db *DB) runAlone(j *job) {
	if !j.state.CompareAndSwap(queued, running) {
		return
	}
	err := db.broken()
	if err == nil {
		err = j.alone()
	}
	j.answer(err)
}

// commit runs the functions of jobs one after the other, from an index on, and makes all that
// succeeded durable together. It returns the index of the first that did not fit.
func (db *DB) commit(jobs *[]*job, from int) (next int) {
	low, err := db.lowBeforeCommit()
	if err := errors.Join(db.broken(), err); err != nil {
		refuse(*jobs, err)
		return len(*jobs)
	}
	db.refill()
	if err := db.ensureJournalRoom(); err != nil {
		refuse(*jobs, err)
		return len(*jobs)
	}
	g := &group{mem: db.memory.Clone(), nextKey: db.nextKey, keys: map[string]dataKey{}, low: low}
	kept, next, err := db.runAll(g, jobs, from)
	db.nextKey = g.nextKey
	if err == nil {
		err = db.flush(g)
	}
	for _, j := range kept {
		for _, hook := range j.hooks {
			if err == nil {
				db.runHook(hook)
			}
		}
		j.answer(err)
	}
	return next
}

func refuse(jobs []*job, err error) {
	for _, j := range jobs {
		if j.state.CompareAndSwap(queued, running) {
			j.answer(err)
		}
	}
}

// joinFor is how long a commit takes further updates in, while the first ones wait for their answer.
const joinFor = 2 * time.Millisecond

// runAll runs jobs on what is durable and the growing group. It answers those
// that fail, and returns those that wait for the commit. Updates that are queued
// meanwhile join jobs, and share the sync.
func (db *DB) runAll(g *group, jobs *[]*job, from int) (kept []*job, next int, err error) {
	tx, err := db.begin()
	if err != nil {
		refuse(*jobs, err)
		return nil, len(*jobs), err
	}
	defer tx.end()
	const usualRows = 8 // of one update
	base, steps := tx.view(g.mem), make([]undo, 0, 2*usualRows)
	for next = from; g.size <= groupSize; next++ {
		// A caller who was refused may come back, and must be judged by the disk as it is then.
		if next == len(*jobs) && len(kept) == next && db.figures.hanging() < joinFor {
			if n, _ := db.queue.len(); n == 0 && max(next, db.lastGroup) > 1 {
				runtime.Gosched() // the callers of the last commit may be about to come back
			}
			*jobs = append(*jobs, db.queue.updates(db.cfg.MaxGroup-next)...)
		}
		if next == len(*jobs) {
			break
		}
		j := (*jobs)[next]
		if !j.state.CompareAndSwap(queued, running) {
			continue
		}
		u := &update{view: *base, group: g, undo: steps[:0]}
		if err := db.run(j, u); err != nil {
			u.rollBack()
			j.answer(err)
			continue
		}
		u.keep()
		j.hooks = u.hooks
		base.scratch = u.scratch
		kept = append(kept, j)
	}
	return kept, next, nil
}

func (db *DB) run(j *job, u *update) (err error) {
	defer func() {
		u.ended = true
		if p := recover(); p != nil {
			// The text of a panic may hold what a person typed: only its type is kept.
			db.cfg.Log.Error("a transaction panicked", "type", fmt.Sprintf("%T", p), "stack", string(debug.Stack()))
			err = fmt.Errorf("store: a transaction panicked (%T)", p)
		}
	}()
	u.file.failed = false // the last update has had its answer
	if err := u.file.outcome(j.f(u)); err != nil {
		return err
	}
	return u.lack
}

func (db *DB) runHook(hook func()) {
	defer func() {
		if p := recover(); p != nil {
			db.cfg.Log.Error("what follows a transaction panicked", "type", fmt.Sprintf("%T", p), "stack", string(debug.Stack()))
		}
	}()
	hook()
}

// flush seals what the group wrote and makes it durable with one record of the
// journal. After an error of the journal nobody can say what the disk holds, so
// the store stops.
func (db *DB) flush(g *group) error {
	items := g.living()
	if len(items) == 0 {
		return nil
	}
	for _, it := range items {
		if it.decoded != nil {
			var err error
			if it.text, err = encodeHot(it.decoded); err != nil {
				return err
			}
		}
	}
	db.sealAll(items)
	seq := db.journals.seq + 1
	for _, it := range items {
		it.seq, it.text, it.box = seq, nil, dataKey{}
		if it.key[0] == inMeta {
			db.owned.Store(table.Name(it.key[1+len(ownedStart):]), true)
		}
	}
	began, done := time.Now(), db.figures.awaitDisk()
	defer done()
	if err := db.journals.pair[db.journals.active].add(seq, items); err != nil {
		return db.fail(err)
	}
	db.lock.noteCommit(seq)
	done()
	db.journals.seq, db.journals.syncTook = seq, time.Since(began)
	db.history.noteCommit(db.moment+1, items)
	db.changes.noteCommit(seq, items, db.notKept)
	db.publish(g.mem)
	db.tellWatcher(items)
	return nil
}

// living returns the items that no later one of the group replaced.
func (g *group) living() []*item {
	return slices.DeleteFunc(g.items, func(it *item) bool { return it.replaced })
}

// sealAll seals the rows among items, on all processors if there are many.
func (db *DB) sealAll(items []*item) {
	const worth = 16 // rows; sealing one takes about ten microseconds
	seal := func(items []*item) {
		var scratch []byte
		for _, it := range items {
			if it.text != nil {
				it.value, scratch = sealRow(db.pack, it.box.box, rowHead{it.ver, it.box.no}, []byte(it.key[1:]), it.text, scratch)
			}
		}
	}
	workers := min(runtime.GOMAXPROCS(0), len(items)/worth+1)
	part := (len(items) + workers - 1) / workers
	var wg sync.WaitGroup
	for len(items) > part {
		mine := items[:part]
		items = items[part:]
		wg.Go(func() { seal(mine) })
	}
	seal(items)
	wg.Wait()
}
