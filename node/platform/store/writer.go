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

// runWriter is the only goroutine that commits. It takes the waiting transactions from the queue, and commits several with one fsync
// of the write-ahead journal. It ends when the queue is closed and empty, after it has copied all commits to the database file.
func (db *DB) runWriter() {
	var jobs []*job
	endedNormally := false
	defer close(db.written)
	defer func() {
		// A background copy from the journal to the database file must end before the writer does, because both are closed after that.
		_ = db.awaitCheckpoint()
		if !endedNormally {
			db.failAfterWriterExit(jobs)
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
		// If this last copy to the database file fails, no commit is lost, because the next start reads them from the journal.
		_ = db.checkpointAll()
	}
	endedNormally = true
}

// failAfterWriterExit stops the store and fails every waiting transaction, so that no caller waits for ever. It is
// needed only if a transaction ends the writer goroutine with runtime.Goexit, as testing.T.Fatal does.
func (db *DB) failAfterWriterExit(taken []*job) {
	_ = db.fail(errors.New("store: a transaction ended the writer"))
	for _, j := range slices.Concat(taken, db.queue.stop(db.broken())) {
		select {
		case <-j.done:
		default:
			j.answer(db.broken())
		}
	}
}

// runAlone runs a job that needs the store to itself, between two commits.
func (db *DB) runAlone(j *job) {
	if !j.state.CompareAndSwap(queued, running) {
		return // The job's caller has cancelled it while it was queued.
	}
	if err := db.broken(); err != nil {
		j.answer(err)
		return
	}
	j.answer(j.alone())
}

// commit runs the transactions in jobs one after the other, starting at the index from, and stores all successful ones with
// one fsync. It may append newly queued ones to jobs. It returns the index of the first one that is left for the next commit.
func (db *DB) commit(jobs *[]*job, from int) (next int) {
	diskIsLow, err := db.lowBeforeCommit()
	if err := errors.Join(db.broken(), err); err != nil {
		failQueued(*jobs, err)
		return len(*jobs)
	}
	db.refill()
	if err := db.ensureJournalRoom(); err != nil {
		failQueued(*jobs, err)
		return len(*jobs)
	}
	g := &group{mem: db.memory.clone(), nextKey: db.nextKey, keys: map[string]dataKey{}, diskIsLow: diskIsLow}
	succeeded, next, err := db.runUpdates(g, jobs, from)
	if err != nil {
		failQueued(*jobs, err)
		return len(*jobs)
	}
	db.nextKey = g.nextKey
	if err := db.flush(g); err != nil {
		for _, j := range succeeded {
			j.answer(err)
		}
		return next
	}
	for _, j := range succeeded {
		for _, hook := range j.hooks {
			db.runHook(hook)
		}
		j.answer(nil)
	}
	return next
}

// failQueued returns err to the caller of every queued transaction that has neither started nor been cancelled.
func failQueued(jobs []*job, err error) {
	for _, j := range jobs {
		if j.state.CompareAndSwap(queued, running) {
			j.answer(err)
		}
	}
}

// joinWindow is how long after its start a commit still takes in newly queued transactions, to share its fsync
// with them. It is short, because the first transactions of the commit wait meanwhile.
const joinWindow = 2 * time.Millisecond

// runUpdates runs the queued transactions in memory, starting at the index from, until none is left or the commit
// is too large. A transaction that fails gets its error at once. The successful ones are returned, because they
// must wait for the fsync. If err is not nil, none has run.
func (db *DB) runUpdates(g *group, jobs *[]*job, from int) (succeeded []*job, next int, err error) {
	tx, err := db.begin()
	if err != nil {
		return nil, from, err
	}
	defer tx.end()
	const usualRowsPerUpdate = 8
	base := tx.view(g.mem)
	undoBuffer := make([]undo, 0, 2*usualRowsPerUpdate)
	for next = from; g.size <= groupSize; next++ {
		// Newly queued transactions join this commit only while none has failed. A caller that was refused for a full disk
		// may try again at once, and needs a new commit, which checks the free space again.
		noneFailed := len(succeeded) == next
		if next == len(*jobs) && noneFailed {
			*jobs = append(*jobs, db.takeLateUpdates(next)...)
		}
		if next == len(*jobs) {
			break
		}
		j := (*jobs)[next]
		if !j.state.CompareAndSwap(queued, running) {
			continue // The caller has cancelled this transaction while it was queued.
		}
		u := &update{view: *base, group: g, undo: undoBuffer[:0]}
		if err := db.runUpdate(j, u); err != nil {
			u.rollBack()
			j.answer(err)
			continue
		}
		u.addToGroup()
		j.hooks = u.afterCommit
		base.scratch = u.scratch
		succeeded = append(succeeded, j)
		if db.shouldYield(succeeded) {
			db.queue.putBack((*jobs)[next+1:])
			*jobs = (*jobs)[:next+1]
			return succeeded, next + 1, nil
		}
	}
	return succeeded, next, nil
}

// takeLateUpdates returns the transactions that were queued while the current commit ran its first ones, so that
// they share its fsync. taken is how many transactions the commit has so far.
func (db *DB) takeLateUpdates(taken int) []*job {
	if db.figures.hanging() >= joinWindow {
		return nil
	}
	waiting, _ := db.queue.len()
	if waiting == 0 && max(taken, db.lastGroup) > 1 {
		// Several goroutines are writing, and those of the last commit may be about to queue their next transaction. Let them run.
		runtime.Gosched()
	}
	return db.queue.updates(db.cfg.MaxGroup - taken)
}

// runUpdate calls the function of one transaction. A panic in it becomes that transaction's error, so that the writer keeps running.
func (db *DB) runUpdate(j *job, u *update) (err error) {
	defer func() {
		u.ended = true
		if p := recover(); p != nil {
			// The value of a panic may contain personal data, so only its type is logged and returned.
			db.cfg.Log.Error("a transaction panicked", "type", fmt.Sprintf("%T", p), "stack", string(debug.Stack()))
			err = fmt.Errorf("store: a transaction panicked (%T)", p)
		}
	}()
	// The transactions of one commit share a reader of the database file. A damaged page that an earlier one met must not fail this one.
	u.file.failed = false
	if err := u.file.outcome(j.f(u)); err != nil {
		return err
	}
	// A write that was refused for lack of space fails the whole transaction, even if its function has ignored the error.
	return u.diskFullErr
}

// runHook calls a function that follows a commit. A panic in it is only logged, because the commit is already on disk.
func (db *DB) runHook(hook func()) {
	defer func() {
		if p := recover(); p != nil {
			db.cfg.Log.Error("what follows a transaction panicked", "type", fmt.Sprintf("%T", p), "stack", string(debug.Stack()))
		}
	}()
	hook()
}

// flush encrypts the writes of one commit and appends them to the write-ahead journal as one record, so that a crash keeps all
// or none. Only then do readers see them. If that write fails, the store stops, because nobody knows what the disk holds then.
func (db *DB) flush(g *group) error {
	items := g.finalItems()
	if len(items) == 0 {
		return nil
	}
	if err := encodeHotRows(items); err != nil {
		return err
	}
	db.sealAll(items)
	seq := db.journals.seq + 1
	for _, it := range items {
		// The row stays in memory until it is copied to the database file, so it must keep neither its plain text nor its
		// encryption key.
		it.seq, it.text, it.box = seq, nil, dataKey{}
		// A transaction writes only one kind of metadata: the flag that a table has more than node-wide rows. Cache that flag.
		if it.key[0] == inMeta {
			db.owned.Store(table.Name(it.key[1+len(ownedStart):]), true)
		}
	}

	began := time.Now()
	diskAnswered := db.figures.awaitDisk()
	defer diskAnswered()
	if err := db.journals.pair[db.journals.active].add(seq, items); err != nil {
		return db.fail(err)
	}
	db.lock.noteCommit(seq)
	diskAnswered()

	db.journals.seq, db.journals.syncTook = seq, time.Since(began)
	db.history.noteCommit(db.moment+1, items)
	db.changes.noteCommit(seq, items, db.notKept)
	db.publish(g.mem)
	db.notifyWatchers(items)
	return nil
}

// encodeHotRows encodes the frequently rewritten rows, such as counters. Put leaves that to the commit, so that it happens only once.
func encodeHotRows(items []*item) error {
	for _, it := range items {
		if it.decoded == nil {
			continue
		}
		text, err := encodeHot(it.decoded)
		if err != nil {
			return err
		}
		it.text = text
	}
	return nil
}

// finalItems returns the writes of a commit without those that a later write of the same commit has overwritten.
func (g *group) finalItems() []*item {
	return slices.DeleteFunc(g.items, func(it *item) bool { return it.replaced })
}

// sealAll compresses and encrypts the rows among items. If there are many, it uses all processors.
func (db *DB) sealAll(items []*item) {
	// Encrypting one row takes about ten microseconds, so another goroutine pays off only for this many rows.
	const rowsPerWorker = 16
	seal := func(items []*item) {
		var scratch []byte
		for _, it := range items {
			if it.text != nil {
				it.value, scratch = sealRow(db.pack, it.box.box, rowHead{it.ver, it.box.no}, []byte(it.key[1:]), it.text, scratch)
			}
		}
	}
	workers := min(runtime.GOMAXPROCS(0), len(items)/rowsPerWorker+1)
	part := (len(items) + workers - 1) / workers
	var wg sync.WaitGroup
	for len(items) > part {
		share := items[:part]
		items = items[part:]
		wg.Go(func() { seal(share) })
	}
	seal(items)
	wg.Wait()
}
