package replication

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
	"golang.org/x/sync/semaphore"

	"serasi/replication/internal/disk"
	"serasi/replication/internal/fsm"
	"serasi/replication/internal/instance"
	"serasi/replication/internal/storage"
	"serasi/replication/internal/transport"
	"serasi/replication/participation"
)

// Replica is this node's replica of the ledger: its Raft node, state machine, storage and transport. All methods may be called
// from any goroutine.
type Replica struct {
	conf Config
	log  *slog.Logger

	raft      *raft.Raft
	fsm       *fsm.FSM
	store     *storage.Store
	transport *transport.Transport
	tracker   *instance.Tracker

	watchdog  *disk.Watchdog
	dir       *dataDir
	learner   *learner
	histories *histories
	poll      *poll
	clock     *clock
	checks    checkQueue

	superseded chan struct{} // superseded gets a value when this node learns that the federation was recovered without it.

	leadership   atomic.Pointer[leadership]
	budgets      budgets
	reachability reachability
	latency      disk.Latencies
	housekeeping housekeeping
	handingOver  atomic.Pointer[time.Time] // handingOver is when this leader began to hand its leadership to another voter.
	committing   atomic.Int64              // committing counts the proposals that this leader has accepted and not yet answered.
	// stalled says that this node gave up the Raft leadership because it could commit nothing, and that no leader has committed since.
	stalled     atomic.Bool
	barrierTerm atomic.Uint64 // barrierTerm is the last term in which this node, as leader, passed a Raft barrier.
	// lastAddition is an index of this leader's log after which no entry has added a server to Raft's configuration.
	lastAddition atomic.Uint64

	// appendLock keeps commands out of Raft's log while the leader changes the Raft configuration, because followers check
	// that change against the state just before it. A command acquires a weight of 1, and a configuration change the whole
	// semaphore. It is not a sync.RWMutex, because a change takes round trips and a waiting caller must be able to give up.
	appendLock *semaphore.Weighted

	ctx            context.Context // ctx is cancelled when the replica is closed or stops after a fault.
	stop           context.CancelFunc
	wg             sync.WaitGroup
	pendingFutures sync.WaitGroup     // pendingFutures counts the Raft futures that await is still waiting for.
	shutdown       func() raft.Future // shutdown stops Raft. Further calls return the same future.
	isShutDown     atomic.Bool        // isShutDown is set by shutdown, because Raft may still report itself as a follower afterwards.

	mu          sync.Mutex // mu guards the four fields below.
	fault       error      // fault is the failure that has stopped this replica, or nil.
	witness     *fsm.Mark  // witness is the last ledger event seen before this start. It is nil once the ledger here has reached it again.
	subscribers map[chan struct{}]struct{}
	closed      bool

	reloading sync.Mutex // reloading is held by reloadRaft, so that only one goroutine changes Raft's settings at a time.
	campaign  sync.Once  // campaign makes a node that is the only voter start its own election at most once.

	beginnings sync.Map // beginnings caches the ledger event that gave each balai its current Raft id.

	// snapshotReplaced is when this node last took a new Raft snapshot because a follower had refused the previous one.
	snapshotReplaced atomic.Pointer[time.Time]
}

// allShares is the size of Replica.appendLock. It is larger than any number of concurrent proposals, so they never wait for each other.
const allShares = 1 << 40

// Open opens the ledger's files and starts Raft. If the file of applied state (ledger.db) is damaged, Open rebuilds it
// first. If Raft's own files cannot be trusted, Open still succeeds and the ledger can be read, but the node does not vote:
// see Status.Abstains and ErrRejoin. The error wraps ErrForeign if the files belong to another balai or another Raft id.
func Open(c Config) (*Replica, error) {
	err := c.Check()
	if c.Network == nil {
		err = errors.Join(err, errors.New("replication: network is missing"))
	}
	if err != nil {
		return nil, err
	}
	l := newReplica(c.filled())
	if err := l.openFiles(); err != nil {
		l.stop()
		return nil, err
	}
	// To notice later that a restored machine has replaced it, the node must know that the ledger once listed its Raft
	// id. That is read before Raft starts, because the entry that replaces it may arrive before the first periodic check.
	l.housekeeping.member = l.fsm.Roster().Members[l.conf.Self].Raft == l.conf.Raft
	l.wg.Go(func() { l.watchdog.Run(l.ctx) })
	if err := l.startRaft(); err != nil {
		closeErr := l.closeAfterFailedStart()
		return nil, errors.Join(err, closeErr)
	}
	// A node whose files are damaged or out of date, or that a recovery of the ledger has left out, is halted before
	// the transport starts, so that it never answers another node.
	l.haltIfSuperseded()
	l.haltIfUnfit()
	l.transport.Start()
	l.startWorkers()
	return l, nil
}

// startWorkers starts the background goroutines of a replica whose Raft node is running. They all end when rep.ctx does.
func (rep *Replica) startWorkers() {
	rep.wg.Go(rep.runChecker)
	rep.wg.Go(func() { rep.fsm.RunFlusher(rep.ctx) })
	rep.wg.Go(rep.runHousekeeping)
	rep.wg.Go(func() {
		rep.confirmPosition()
		rep.leadIfOnlyVoter()
	})
	rep.wg.Go(rep.runPoll)
	rep.wg.Go(rep.learner.run)
	// A node that has just joined is not in its own copy of the ledger yet, so it asks other members who the members are.
	if len(rep.learner.introduced) > 0 && rep.learner.notInRoster() {
		rep.Learn()
	}
	if rep.conf.MayRejoin != nil {
		rep.wg.Go(rep.rejoinAfterRecovery)
	}
	rep.wg.Go(rep.watchPreferences)
	rep.wg.Go(rep.watchDisk)
	rep.wg.Go(rep.watchLeader)
	if rep.conf.Timing.hasShortLease() {
		rep.wg.Go(rep.watchSilence)
		rep.wg.Go(rep.watchOwnLease)
	}
}

// closeAfterFailedStart releases the transport and the files of a replica whose Raft node could not be started.
func (rep *Replica) closeAfterFailedStart() error {
	rep.stop()
	rep.wg.Wait()
	rep.fsm.Flush()
	return errors.Join(rep.transport.Close(), rep.fsm.Close(), rep.store.Close())
}

// newReplica builds the parts of a replica that work without Raft. It opens no database and starts no goroutine.
func newReplica(c Config) *Replica {
	l := &Replica{conf: c, log: c.Log, subscribers: map[chan struct{}]struct{}{}, checks: newCheckQueue()}
	l.superseded = make(chan struct{}, 1)
	l.appendLock = semaphore.NewWeighted(allShares)
	l.budgets.limit = c.Budget
	l.leadership.Store(newLeadership())
	l.ctx, l.stop = context.WithCancel(context.Background())
	l.watchdog = disk.NewWatchdog(c.Timing.StallAfter, l.fail)
	l.tracker = instance.Load(instance.Config{
		Dir: c.Dir, Federation: c.Federation, Raft: c.Raft, Clock: c.Clock, Log: c.Log, Omitted: c.omitted,
	})
	l.fsm = fsm.New(fsm.Config{
		Dir:        c.Dir,
		Federation: c.Federation,
		Raft:       c.Raft,
		Watchdog:   l.watchdog,
		FailPoint:  c.FailPoint,
		OnFlush:    l.notifySubscribers,
		OnFault:    l.fail,
		OnDamage:   l.checks.suspectDamage,
	}, l.tracker.HasRun())
	l.dir = &dataDir{conf: c, fsm: l.fsm, tracker: l.tracker, storeConfig: storage.Config{
		SegmentSize:    c.WALSegment,
		Logger:         newHclog(c.Log),
		Watchdog:       l.watchdog,
		FailPoint:      c.FailPoint,
		VerifySnapshot: l.verifySnapshot,
		OnTerm:         l.tracker.NoteTerm,
		OnFault:        l.fail,
	}}
	l.clock = &clock{conf: c, fsm: l.fsm}
	return l
}

// Close stops Raft, flushes what was applied, and closes the files. It returns after all goroutines that Open
// started have ended. A second call does nothing.
func (rep *Replica) Close() error {
	rep.mu.Lock()
	alreadyClosed := rep.closed
	rep.closed = true
	fault := rep.fault
	rep.mu.Unlock()
	if alreadyClosed {
		return nil
	}
	rep.stop()
	rep.awaitFutures()
	done := rep.shutdown()
	err := errors.Join(rep.transport.Close(), done.Error())
	rep.wg.Wait()
	// A check of the ledger that a caller has started may still be reading the files, so wait for it before closing them.
	rep.checks.checking <- struct{}{}
	defer func() { <-rep.checks.checking }()
	// After a fault nothing more is written, because the state in memory may no longer match the disk.
	if fault == nil {
		rep.fsm.Flush()
		rep.notePosition(rep.store.End())
		writeErr := rep.writeWitnessAndTime()
		err = errors.Join(err, writeErr)
	}
	return errors.Join(err, rep.fsm.Close(), rep.store.Close())
}

// notifySubscribers tells all subscribers that the ledger has new events. It never waits for a slow subscriber.
func (rep *Replica) notifySubscribers() {
	rep.mu.Lock()
	defer rep.mu.Unlock()
	for subscriber := range rep.subscribers {
		select {
		case subscriber <- struct{}{}:
		default: // This subscriber has not taken its last notification yet, and that one covers the new events too.
		}
	}
}

// Subscribe returns a channel that receives a value whenever this node has written new ledger events to disk. The
// subscriber then reads them with [Replica.Since]. It should also call Since now and then by itself, so that a
// missed notification only causes a delay. Calling cancel ends the subscription.
func (rep *Replica) Subscribe() (wake <-chan struct{}, cancel func()) {
	subscriber := make(chan struct{}, 1)
	rep.mu.Lock()
	defer rep.mu.Unlock()
	rep.subscribers[subscriber] = struct{}{}
	return subscriber, func() {
		rep.mu.Lock()
		defer rep.mu.Unlock()
		delete(rep.subscribers, subscriber)
	}
}

// may reports whether this node may now do something in Raft, such as vote or lead. A node that may have lost data must not.
func (rep *Replica) may(p participation.Permissions) bool { return rep.tracker.Decide().May(p) }

// leads reports whether this node believes that it is the Raft leader, and nothing, such as a loss of data, forbids it to lead.
func (rep *Replica) leads() bool {
	return rep.raft.State() == raft.Leader && rep.may(participation.Lead)
}

// leader returns the balai code of the Raft leader, or "" if this node knows of none.
func (rep *Replica) leader() string {
	addr, _ := rep.raft.LeaderWithID()
	return string(addr)
}

func (rep *Replica) configuration() raft.Configuration {
	return rep.raft.GetConfiguration().Configuration()
}

// await waits until a Raft future is resolved or ctx ends. Raft's own Future.Error cannot be cancelled, so it runs in a goroutine.
func (rep *Replica) await(ctx context.Context, f raft.Future) error {
	rep.mu.Lock()
	if rep.closed {
		rep.mu.Unlock()
		return ErrStopped
	}
	rep.pendingFutures.Add(1)
	rep.mu.Unlock()
	done := make(chan error, 1)
	go func() {
		defer rep.pendingFutures.Done()
		done <- f.Error()
	}()
	select {
	case <-ctx.Done():
		return ctx.Err()
	case err := <-done:
		return err
	}
}

// awaitFutures waits for the pending Raft futures before Raft is shut down. Raft drops queued futures when it shuts down,
// and the goroutines that wait for them would then never end. A leader resolves a future at the latest when it loses its
// lease, so the time limit is reached only if the disk hangs.
func (rep *Replica) awaitFutures() {
	if rep.isShutDown.Load() {
		return
	}
	all := make(chan struct{})
	go func() { rep.pendingFutures.Wait(); close(all) }()
	select {
	case <-all:
	case <-time.After(enqueueTimeout):
	}
}

// enqueueTimeout is how long Raft may take to queue a request. It does not limit the wait for the commit: see await.
const enqueueTimeout = 5 * time.Second
