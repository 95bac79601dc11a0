package handoff

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/follow"
	"serasi/node/courier"
	"serasi/node/internal/schedule"
	"serasi/node/loop"
	"serasi/replication/ledger"
)

// Lease is how long this balai may go without hearing of the ledger before its
// cases that the ledger knows allow addenda only. Officers may give a case to
// another balai only after ledger.Lease, which is a day more.
const Lease = ledger.Lease - 24*time.Hour

// A Service moves cases between this balai and others. All methods may be called concurrently;
// Run is called once.
type Service struct {
	cfg       Config
	outbox    *sender
	post      *courier.Post
	standings *courier.Post
	dangers   *courier.Post
	addenda   *courier.Post
	listed    follow.Extracts[record, listEntry]

	arrivals     chan struct{} // rings when there may be a packet to fetch
	housekeeping chan struct{} // rings when housekeeping cannot wait
	diverged     atomic.Bool   // the ledger here is not the one the cursor comes from
	start        startCheck
	restored     atomic.Bool     // back from a backup and not yet caught up with the ledger
	alignAfter   <-chan struct{} // see AlignAfter
	misaligned   atomic.Bool     // a case here may contradict the ledger: see alignIfNeeded
	heardEvent   atomic.Uint64   // the last event of the ledger here
	heard        atomic.Int64    // its time, ms
	heardAt      atomic.Int64    // when it came, in ns since opened
	opened       time.Time       // with a monotonic reading
	restoration  restoration     // zero unless the node comes from a backup or a copy
	past         *pastHistory    // what was followed before this node returned; nil else. Only Pull uses it once Run began

	sealing sync.Map // parts being sealed for a peer, by packet name
	pace    documentPace

	recordReaders atomic.Pointer[[]casework.BalaiCode] // as in recordReadersRow

	standingMu    sync.Mutex    // held by FollowStanding, and guards the two below
	standingSeen  follow.Moment // up to which writes were followed
	standingBegun bool          // all handoffs were looked at once

	fetchMu sync.Mutex                        // guards the two below
	wanted  map[casework.HandoffID]fetchState // packets to fetch
	fetched map[casework.HandoffID]progress   // how far their packets have come
}

// progress is how far a packet has come.
type progress struct {
	got, of  int64
	moved    int64 // bytes of all its tries and documents
	stored   int64 // bytes of the documents that are complete
	expected int64 // of those and the awaited ones
}

// Open returns the service of this node. It starts nothing: see Run. Rows that waited when the
// backup was made from which this node was restored do not go out again by themselves: they
// are Undecided from here on.
func Open(cfg Config) (*Service, error) {
	if err := cfg.Check(); err != nil {
		return nil, err
	}
	d := &Service{
		cfg: cfg.withDefaults(), opened: time.Now(), arrivals: make(chan struct{}, 1), housekeeping: make(chan struct{}, 1),
		wanted: map[casework.HandoffID]fetchState{}, fetched: map[casework.HandoffID]progress{},
	}
	d.misaligned.Store(true)
	d.outbox = newSender(d)
	d.joinCourier()
	d.joinStandings()
	d.cfg.Courier.Join("documents", openDocuments{d})
	if err := errors.Join(d.holdRestored(), d.loadRecordReaders()); err != nil {
		return nil, fmt.Errorf("open the handoff desk: %w", err)
	}
	return d, nil
}

// now is the time that goes into rows: in UTC, without a monotonic reading.
func (svc *Service) now() time.Time { return svc.cfg.Clock().UTC().Round(0) }

// Run pulls, sends, fetches and keeps house until ctx ends, and returns when all
// of it has stopped.
func (svc *Service) Run(ctx context.Context) {
	bell, cancel := svc.cfg.Ledger.Subscribe()
	defer cancel()
	rung := make(chan struct{}, 1) // for the sender, which also wakes on the ledger
	var all sync.WaitGroup
	all.Go(func() { svc.pullLoop(ctx, bell, rung) })
	all.Go(func() { svc.outbox.loop(ctx, rung) })
	all.Go(func() { svc.fetchLoop(ctx) })
	all.Go(func() { svc.housekeepingLoop(ctx) })
	all.Go(func() { svc.standingLoop(ctx) })
	all.Go(func() { svc.preparedLoop(ctx) })
	all.Wait()
}

// nextTry is when to try again after so many failures: exponential backoff with jitter.
func (svc *Service) nextTry(failures int) time.Time {
	wait := svc.cfg.MaxBackoff
	if failures < 20 {
		wait = min(wait, svc.cfg.Backoff<<(failures-1))
	}
	return time.Now().Add(wait/2 + rand.N(wait/2+1))
}

// pullLoop follows the ledger. It looks once before it waits.
func (svc *Service) pullLoop(ctx context.Context, bell <-chan struct{}, rung chan struct{}) {
	var said string
	var addressed uint64 // the event as of which the late notices go to the right balai
	for {
		err := svc.Pull(ctx)
		if event := svc.heardEvent.Load(); err == nil && event != addressed && svc.writable() == nil {
			addressed = event
			err = svc.readdressLate(ctx)
		}
		if err != nil && ctx.Err() == nil && err.Error() != said {
			said = err.Error()
			svc.cfg.Log.Error("the inbox is behind the ledger", "err", err)
		}
		if err == nil {
			said = ""
		}
		if !loop.Pause(ctx, svc.cfg.Poll, bell) {
			return
		}
		loop.Ring(rung)
	}
}

// housekeepingLoop does what needs no hurry.
func (svc *Service) housekeepingLoop(ctx context.Context) {
	jobs := svc.cfg.Jobs
	if jobs == nil {
		jobs = schedule.New(schedule.Config{Now: svc.now, Log: svc.cfg.Log})
	}
	jobs.Run(ctx, schedule.Job{Name: "handoff-upkeep", Run: svc.KeepHouse, Poll: svc.cfg.KeepHouse, Wake: svc.housekeeping})
}

// KeepHouse rotates the sealing key, anchors the audit trail, drops what has expired and
// destroys old keys, each if it is due. Run calls it; a test or an operator may.
func (svc *Service) KeepHouse(ctx context.Context) error {
	if svc.diverged.Load() || svc.restored.Load() {
		return nil
	}
	err := errors.Join(svc.rotateIfOld(ctx), svc.anchorIfDue(ctx), svc.dropExpired(ctx), svc.destroyOldKeys(ctx))
	if svc.writable() != nil {
		return err
	}
	// An earlier release refuses a late notice while its ledger lags, and the next event may be a day away.
	return errors.Join(err, svc.readdressLate(ctx), svc.saveRecordReaders(ctx))
}

// member returns what the ledger knows of a balai.
func (svc *Service) member(code casework.BalaiCode) (m ledger.Member, ok bool, err error) {
	err = svc.cfg.Ledger.View(func(v ledger.View) error {
		m, ok = v.Member(ledger.NodeID(code))
		return nil
	})
	if err != nil {
		return m, false, fmt.Errorf("read member %s: %w", code, err)
	}
	return m, ok, nil
}

func (svc *Service) ledgerHandoff(id ledger.ID) (h ledger.Handoff, known bool, err error) {
	err = svc.cfg.Ledger.View(func(v ledger.View) error {
		h, known = v.Handoff(id)
		return nil
	})
	return h, known, err
}

// behind reports whether the ledger has events that were not pulled.
func (svc *Service) behind() (bool, error) {
	at, err := svc.cursorNow()
	if err != nil {
		return false, err
	}
	var head uint64
	err = svc.cfg.Ledger.View(func(v ledger.View) error {
		head, _, _ = v.Head()
		return nil
	})
	return head != at.N, err
}

// writable refuses new handoffs while the ledger here cannot be trusted.
func (svc *Service) writable() error {
	if svc.diverged.Load() {
		return casework.Unavailable.Because(
			"the ledger of this node contradicts what it showed before; no handoff is possible until that is resolved; to stop one, phone the other balai")
	}
	if svc.restored.Load() {
		return casework.Unavailable.Because("this node was restored and is still catching up with the ledger")
	}
	return nil
}

// audit records what the node did by itself with a handoff.
func (svc *Service) audit(tx casework.Tx, act casework.Action, what string, rec record) error {
	line := theNode.Did(act, what)
	line.Case, line.Handoff = rec.Case, rec.ID
	return svc.cfg.Record(tx, line)
}

var theNode = casework.Actor{Via: "node"}
