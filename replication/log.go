package replication

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
	"golang.org/x/sync/semaphore"

	"serasi/replication/ledger"
)

// Log is the replicated ledger of this node. All methods may be called from any
// goroutine.
type Log struct {
	conf         Config
	log          *slog.Logger
	book         *book
	stores       *stores
	verified     *signatureCache
	dog          *watchdog
	trans        *transport
	raft         *raft.Raft
	introduced   []Introduced
	genesis      *ledger.Signed         // of a founder; proposed until it has happened
	hints        atomic.Pointer[roster] // what others told of later events
	course       learningState
	leadership   atomic.Pointer[leadership]
	budgets      budgets
	ways         ways
	latency      durations
	seen         seenTime
	housekeeping housekeeping
	remembered   *mark // the witness, until the ledger has passed it
	instance     *instanceFile
	voting       abstainer
	checks       checker
	files        logFiles
	others       comparer
	damage       error // why the stores are spare ones

	started  atomic.Bool   // raft is set
	hearing  atomic.Bool   // a node with a past has not heard a majority yet
	admitted atomic.Bool   // a new instance has found itself among the members
	untimely atomic.Bool   // it stands back for a while: see reviewStanding
	stalled  atomic.Bool   // it gave up leading, and nothing was committed since
	settled  atomic.Uint64 // term in which a barrier passed, at the leader
	lacking  chan struct{} // has a token when we met a leader we do not know
	doubt    atomic.Bool   // perhaps there is another group now

	suspicion chan struct{} // has a token when the ledger should be checked
	requested chan struct{} // and when that cannot wait
	checking  chan struct{} // is full during a check

	// Of intake a proposal holds one share while it enters the log, and the leader all
	// while it changes the raft configuration: nothing may come between the state it
	// looked at and the change. That takes round trips, so whoever waits can give up.
	intake *semaphore.Weighted

	ctx      context.Context // ends with Close and with a fault
	stop     context.CancelFunc
	wg       sync.WaitGroup
	owed     sync.WaitGroup     // answers that raft owes us
	shutdown func() raft.Future // once
	down     atomic.Bool        // shutdown was called; raft may call itself a follower once more after that

	mu     sync.Mutex // guards what follows
	fault  error      // fail-stop
	halted string     // why the ledger is not followed
	bells  map[chan struct{}]struct{}
	claims map[string]claim // what others say their history is
	closed bool

	endedAt    atomic.Pointer[ledger.Time] // of the act that ended this incarnation, if a member has told of one
	beginnings sync.Map                    // what beginningOf has found

	snapshotReplaced atomic.Pointer[time.Time] // when replaceSnapshot last did
}

// allShares is more than there can be proposals at once.
const allShares = 1 << 40

// Open starts taking part. A damaged ledger.db is rebuilt first. If Raft's files cannot be trusted,
// the ledger can be read and the node abstains: see Status.Abstains and ErrRejoin. The error wraps
// ErrForeign if the files are another's.
func Open(c Config) (*Log, error) {
	err := c.Check()
	if c.Network == nil {
		err = errors.Join(err, errors.New("replication: network is missing"))
	}
	if err != nil {
		return nil, err
	}
	l := newLog(c.filled())
	if err := l.openFiles(); err != nil {
		l.stop()
		return nil, err
	}
	// Read before raft starts: the entry that replaces this incarnation may arrive before
	// the first round of housekeeping.
	l.housekeeping.member = l.book.roster.Load().members[l.conf.Self].Raft == l.conf.Raft
	l.wg.Go(func() { l.dog.run(l.ctx) })
	if err := l.startRaft(); err != nil {
		l.stop()
		l.wg.Wait()
		return nil, errors.Join(err, l.trans.Close(), l.book.close(), l.stores.close())
	}
	l.refuseOld()
	l.voting.abstainIfUnfit()
	l.trans.start()
	l.wg.Go(l.checks.runChecker)
	l.wg.Go(func() { l.book.runFlusher(l.ctx) })
	l.wg.Go(l.runHousekeeping)
	l.wg.Go(func() { l.voting.confirmPosition(); l.leadIfOnlyVoter() })
	l.wg.Go(l.runLearner)
	if len(l.introduced) > 0 && l.notInRoster() {
		l.Learn()
	}
	l.wg.Go(l.watchWays)
	l.wg.Go(l.watchLeader)
	return l, nil
}

func newLog(c Config) *Log {
	l := &Log{
		conf: c, log: c.Log, verified: &signatureCache{}, introduced: c.Introduced, lacking: make(chan struct{}, 1),
		bells: map[chan struct{}]struct{}{}, claims: map[string]claim{}, instance: newInstanceFile(c),
		suspicion: make(chan struct{}, 1), requested: make(chan struct{}, 1), checking: make(chan struct{}, 1),
	}
	l.voting, l.checks, l.files, l.others = abstainer{l}, checker{l}, logFiles{l}, comparer{l}
	l.intake = semaphore.NewWeighted(allShares)
	l.budgets.limit = c.Budget
	l.leadership.Store(newLeadership())
	l.ctx, l.stop = context.WithCancel(context.Background())
	l.dog = newWatchdog(c.Timing.StallAfter, l.fail)
	l.book = newBook(c, l.verified.check, l.dog, l.fail, l.ring)
	l.book.suspect = l.checks.suspectDamage
	return l
}

// fail stops the log for good: nothing is written after a fault of the disk.
func (l *Log) fail(err error) {
	err = l.files.prepareRepair(err)
	l.mu.Lock()
	first := l.fault == nil && !l.closed
	if first {
		l.fault, l.halted = err, err.Error()
	}
	l.mu.Unlock()
	if !first {
		return
	}
	l.log.Error("the ledger is stopped", "err", err)
	l.stores.disk.broken.Store(true)
	if l.started.Load() {
		l.shutdown()
	}
	l.conf.Fatal(err)
}

// prepareRepair notes damage for the next Open, and returns the error that asks for it.
func (l logFiles) prepareRepair(err error) error {
	var noted error
	switch {
	case errors.Is(err, ErrRejoin):
		return err
	case errors.Is(err, errRaftFiles):
		noted = l.instance.update(func(s *instanceState) { s.Damaged = true })
	case errors.Is(err, ErrDamaged):
		noted = RequestRepair(l.conf.Dir)
	default:
		return err
	}
	if noted != nil { // a restart would only meet the same damage again
		return errors.Join(err, noted)
	}
	return fmt.Errorf("%w: %w", ErrRestart, err)
}

func (l checker) hasFailed() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.fault != nil || l.closed
}

// halt ends following the ledger and nothing else: what is applied stays
// readable, and the node goes on with its own cases.
func (l *Log) halt(why string) {
	l.mu.Lock()
	first := l.halted == "" || l.halted != why && why == ErrSuperseded.Error() // its remedy cures the others too
	if first {
		l.halted = why
	}
	l.mu.Unlock()
	if first {
		l.log.Error("the ledger is not followed any more", "why", why)
	}
}

// haltAndLeave is halt for a node that is no part of the group any more.
func (l *Log) haltAndLeave(why string) {
	l.halt(why)
	l.shutdown()
}

func (l *Log) haltedBy() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.halted
}

// Close stops taking part and writes what is left to write. It waits for all
// that Open started.
func (l *Log) Close() error {
	l.mu.Lock()
	again := l.closed
	l.closed = true
	fault := l.fault
	l.mu.Unlock()
	if again {
		return nil
	}
	l.stop()
	l.awaitFutures()
	done := l.shutdown()
	err := errors.Join(l.trans.Close(), done.Error())
	l.wg.Wait()
	l.checking <- struct{}{}
	defer func() { <-l.checking }()
	if fault == nil {
		l.book.flush()
		l.files.notePosition(l.files.storedEnd())
		err = errors.Join(err, l.writeWitness(), l.writeSeenTime())
	}
	return errors.Join(err, l.book.shut(), l.stores.close())
}

// fsm is how raft drives the log. It has no rules of its own.
type fsm struct{ *Log }

func (f fsm) Apply(e *raft.Log) any               { return f.ApplyBatch([]*raft.Log{e})[0] }
func (f fsm) ApplyBatch(es []*raft.Log) []any     { return f.apply(es) }
func (f fsm) Snapshot() (raft.FSMSnapshot, error) { return f.capture() }
func (f fsm) Restore(rc io.ReadCloser) error      { return f.restore(rc) }

var _ raft.BatchingFSM = fsm{}

func (l *Log) apply(es []*raft.Log) []any {
	answers, err := l.book.apply(es)
	switch {
	case errors.Is(err, ledger.ErrNewer):
		l.halt(err.Error())
	case err != nil && !errors.Is(err, ErrStopped):
		l.fail(err)
	}
	return answers
}

// capture is the state for a snapshot. All that was applied is on disk by then,
// so a snapshot never holds less than its index says.
func (l *Log) capture() (raft.FSMSnapshot, error) {
	if why := l.haltedBy(); why != "" {
		return nil, fmt.Errorf("%w: %s", ErrStopped, why) // else raft drops entries that were never applied
	}
	if l.started.Load() && l.trans.hold.putsOff(l.leads()) {
		return nil, errHeld
	}
	l.book.flush()
	if l.book.flushed.Load().index < l.book.applied.Load() {
		return nil, ErrDisk
	}
	tx, err := l.book.begin()
	if err != nil {
		return nil, err
	}
	return capture{l.book, tx}, nil
}

// restore exchanges the state for that of a snapshot. A node whose state is
// half exchanged must not go on.
func (l *Log) restore(rc io.ReadCloser) error {
	err := errors.Join(l.book.restore(rc), rc.Close())
	if err != nil {
		l.fail(fmt.Errorf("restore snapshot: %w", err))
	}
	return err
}

// ring wakes all subscribers; it never waits for them.
func (l *Log) ring() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for bell := range l.bells {
		select {
		case bell <- struct{}{}:
		default: // a token is waiting; one is enough
		}
	}
}

// Subscribe returns a new channel that receives after the ledger moved on here. It carries
// no data: ask Since. A lost signal costs only time, so a reader also asks now and then by
// itself. cancel ends it.
func (l *Log) Subscribe() (wake <-chan struct{}, cancel func()) {
	bell := make(chan struct{}, 1)
	l.mu.Lock()
	defer l.mu.Unlock()
	l.bells[bell] = struct{}{}
	return bell, func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		delete(l.bells, bell)
	}
}

// leads reports whether this node leads as far as it knows.
func (l *Log) leads() bool { return l.raft.State() == raft.Leader && !l.mustNotLead() }

// leader returns the code of the leader, or nothing.
func (l *Log) leader() string {
	addr, _ := l.raft.LeaderWithID()
	return string(addr)
}

// mustNotLead reports whether this node must neither lead nor stand for election.
func (l *Log) mustNotLead() bool {
	isInDoubt := l.hearing.Load() || l.instance.get().abstention() != ""
	if !l.started.Load() || isInDoubt {
		return true
	}
	standsBack := l.ways.yields.Load() || l.untimely.Load()
	return standsBack || l.skewed()
}

func (l *Log) configuration() raft.Configuration {
	return l.raft.GetConfiguration().Configuration()
}

// await waits for a future of raft no longer than ctx lasts.
func (l *Log) await(ctx context.Context, f raft.Future) error {
	l.mu.Lock()
	if l.closed {
		l.mu.Unlock()
		return ErrStopped
	}
	l.owed.Add(1)
	l.mu.Unlock()
	done := make(chan error, 1)
	go func() {
		defer l.owed.Done()
		done <- f.Error()
	}()
	select {
	case <-ctx.Done():
		return ctx.Err()
	case err := <-done:
		return err
	}
}

// awaitFutures waits for what raft owes us: in its shutdown it forgets the futures in its
// queues, and whoever waits for one would wait for ever. A leader answers them, or loses
// its lease and says so; only a disk that hangs makes it owe for longer.
func (l *Log) awaitFutures() {
	if l.down.Load() {
		return
	}
	all := make(chan struct{})
	go func() { l.owed.Wait(); close(all) }()
	select {
	case <-all:
	case <-time.After(enqueueTimeout):
	}
}

const enqueueTimeout = 5 * time.Second // raft's time-outs cover queueing only
