package handoff

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"serasi/node/platform/loop"
	"serasi/node/platform/schedule"
	"serasi/node/referrals/handoff/internal/checks/mayleave"
	"serasi/node/referrals/handoff/internal/checks/obstacles"
	"serasi/node/referrals/handoff/internal/checks/permission"
	"serasi/node/referrals/handoff/internal/checks/recipients"
	"serasi/node/referrals/handoff/internal/holders"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/changes"
	"serasi/node/referrals/handoff/internal/packet/documents"
	"serasi/node/referrals/handoff/internal/packet/fetch"
	"serasi/node/referrals/handoff/internal/packet/inbound"
	"serasi/node/referrals/handoff/internal/packet/sealkeys"
	"serasi/node/referrals/handoff/internal/reconcile"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
	"serasi/node/referrals/handoff/internal/steps"
	"serasi/node/referrals/handoff/internal/steps/drafts"
	"serasi/node/referrals/handoff/internal/steps/families"
	"serasi/node/referrals/handoff/internal/steps/groups"
	"serasi/node/referrals/handoff/internal/steps/notes"
	"serasi/node/referrals/handoff/internal/steps/protective"
	"serasi/node/referrals/handoff/internal/views"
	"serasi/replication/ledger"
)

// Lease is how long this balai may go without hearing of the ledger before its
// cases that the ledger knows allow addenda only. Officers may give a case to
// another balai only after ledger.Lease, which is a day more.
const Lease = ledger.Lease - 24*time.Hour

// A Service moves cases between this balai and others. All methods may be called concurrently;
// Run is called once.
type Service struct {
	cfg Config

	packets     *packet.Store
	records     *record.Store
	replica     *replica.Ledger
	disclosure  *mayleave.Policy
	permissions *permission.Checker
	outbox      *outbox.Queue
	sealKeys    *sealkeys.Rotator
	fetches     *fetch.Queue
	recipients  *recipients.Rules
	notes       *notes.Service
	documents   *documents.Service
	changes     *changes.Service
	aligner     *reconcile.Aligner
	families    *families.Service
	obstacles   *obstacles.Checker
	drafts      *drafts.Service
	steps       *steps.Service
	views       *views.Service
	groups      *groups.Service
	protective  *protective.Service
	holders     *holders.Service
	inbound     *inbound.Service

	housekeeping chan struct{}   // rings when housekeeping cannot wait
	alignAfter   <-chan struct{} // see AlignAfter
	heardEvent   atomic.Uint64   // the last event of the ledger here
	heard        atomic.Int64    // its time, ms
	heardAt      atomic.Int64    // when it came, in ns since opened
	opened       time.Time       // with a monotonic reading
	restoration  restoration     // zero unless the node comes from a backup or a copy
	past         *pastHistory    // what was followed before this node returned; nil else. Only Pull uses it once Run began
}

// Open returns the service of this node. It starts nothing: see Run. Rows that waited when the
// backup was made from which this node was restored do not go out again by themselves: they
// are Undecided from here on.
func Open(cfg Config) (*Service, error) {
	if err := cfg.Check(); err != nil {
		return nil, err
	}
	d := &Service{cfg: cfg.withDefaults(), opened: time.Now(), housekeeping: make(chan struct{}, 1)}
	d.connect()
	d.replica.Misaligned.Store(true)
	if err := d.holdRestored(); err != nil {
		return nil, fmt.Errorf("open the handoff desk: %w", err)
	}
	return d, nil
}

// Run pulls, sends, fetches and keeps house until ctx ends, and returns when all
// of it has stopped.
func (svc *Service) Run(ctx context.Context) {
	bell, cancel := svc.cfg.Ledger.Subscribe()
	defer cancel()
	rung := make(chan struct{}, 1) // for the sender, which also wakes on the ledger
	var all sync.WaitGroup
	all.Go(func() { svc.pullLoop(ctx, bell, rung) })
	all.Go(func() { svc.outbox.Run(ctx, rung) })
	all.Go(func() { svc.fetches.Run(ctx) })
	all.Go(func() { svc.housekeepingLoop(ctx) })
	all.Go(func() { svc.protective.Run(ctx) })
	all.Go(func() { svc.drafts.Run(ctx) })
	all.Go(func() { svc.changes.Run(ctx) })
	all.Wait()
}

// pullLoop follows the ledger. It looks once before it waits.
func (svc *Service) pullLoop(ctx context.Context, bell <-chan struct{}, rung chan struct{}) {
	var said string
	var addressed uint64 // the event as of which the late notices go to the right balai
	for turn := range svc.cfg.Changes.Every(ctx, svc.cfg.Poll, bell) {
		loop.Ring(rung)
		err := svc.Pull(ctx)
		if event := svc.heardEvent.Load(); err == nil && event != addressed && svc.replica.Writable() == nil {
			addressed = event
			err = svc.changes.ReaddressLate(ctx)
		}
		if err != nil && ctx.Err() == nil && err.Error() != said {
			said = err.Error()
			svc.cfg.Log.Error("the inbox is behind the ledger", "err", err)
		}
		if err == nil {
			said = ""
		}
		turn.AgainIf(err != nil || svc.replica.Writable() != nil || svc.outbox.HasPending())
	}
}

// housekeepingLoop does what needs no hurry.
func (svc *Service) housekeepingLoop(ctx context.Context) {
	jobs := svc.cfg.Jobs
	if jobs == nil {
		jobs = schedule.New(schedule.Config{Now: svc.records.Now, Log: svc.cfg.Log})
	}
	jobs.Run(ctx, schedule.Job{Name: "handoff-upkeep", Run: svc.KeepHouse, Poll: svc.cfg.KeepHouse, Wake: svc.housekeeping})
}

// KeepHouse rotates the sealing key, anchors the audit trail, drops what has expired and
// destroys old keys, each if it is due. Run calls it; a test or an operator may.
func (svc *Service) KeepHouse(ctx context.Context) error {
	if svc.replica.Diverged.Load() || svc.replica.Restored.Load() {
		return nil
	}
	err := errors.Join(svc.sealKeys.RotateIfOld(ctx), svc.anchorIfDue(ctx), svc.dropExpired(ctx), svc.sealKeys.DestroyOldKeys(ctx))
	if svc.replica.Writable() != nil {
		return err
	}
	// A delivered notice settles nothing, and the next event of the ledger may be a day away.
	lateErr := svc.changes.ReaddressLate(ctx)
	return errors.Join(err, lateErr)
}
