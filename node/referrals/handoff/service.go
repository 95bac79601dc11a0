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

// Lease is how long this balai may edit the cases that the ledger knows without hearing from the ledger. After that,
// those cases accept only addenda. The federation officers may reassign a case only after ledger.Lease, which is a
// day longer, so two balai never edit one case at the same time.
const Lease = ledger.Lease - 24*time.Hour

// A Service moves cases between this balai and others. Its methods may be called concurrently, but Run only once.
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

	housekeeping chan struct{}   // A send on this channel starts the housekeeping before its interval has passed.
	alignAfter   <-chan struct{} // The comparison of all cases with the ledger waits until this is closed. See AlignAfter.

	// These fields measure for how long this node has not heard from the ledger. Editable compares that with Lease.
	heardEvent atomic.Uint64 // This is the number of the newest event in this node's copy of the ledger.
	heard      atomic.Int64  // This is the ledger's time of that newest event, in milliseconds.
	heardAt    atomic.Int64  // This is when that newest event arrived, in nanoseconds since the service was opened.
	opened     time.Time     // This is when Open ran. Its monotonic reading is not affected if the clock is set back.

	// restoration is zero unless this node was started from a backup or from a copy of its data folder.
	restoration restoration
	// past holds the events that this node had applied before it rejoined a recovered federation, and is otherwise nil.
	// It has no lock, because only Pull uses it once Run has begun.
	past *pastHistory
}

// Open returns the handoff service of this node. It starts no background work, which is left to Run.
//
// If the node was restored from a backup, Open marks the commands that were pending in the backup as Undecided.
// They are not sent again until a person decides, because they may be out of date.
func Open(cfg Config) (*Service, error) {
	if err := cfg.Check(); err != nil {
		return nil, err
	}
	svc := &Service{cfg: cfg.withDefaults(), opened: time.Now(), housekeeping: make(chan struct{}, 1)}
	svc.connect()
	// After every start, the first complete Pull compares all local cases with the ledger.
	svc.replica.Misaligned.Store(true)
	if err := svc.holdRestored(); err != nil {
		return nil, fmt.Errorf("open the handoff service: %w", err)
	}
	return svc, nil
}

// Run pulls events, sends commands, fetches files and does the housekeeping until ctx ends. It returns when all of that has
// stopped. Each loop starts from the stored rows, and so continues whatever a crash or a shutdown has interrupted.
func (svc *Service) Run(ctx context.Context) {
	newEvents, unsubscribe := svc.cfg.Ledger.Subscribe()
	defer unsubscribe()
	// The pull loop wakes the outbox through this channel, because a new event may be what a command waits for.
	wakeOutbox := make(chan struct{}, 1)
	var loops sync.WaitGroup
	loops.Go(func() { svc.pullLoop(ctx, newEvents, wakeOutbox) })
	loops.Go(func() { svc.outbox.Run(ctx, wakeOutbox) })
	loops.Go(func() { svc.fetches.Run(ctx) })
	loops.Go(func() { svc.housekeepingLoop(ctx) })
	loops.Go(func() { svc.protective.Run(ctx) })
	loops.Go(func() { svc.drafts.Run(ctx) })
	loops.Go(func() { svc.changes.Run(ctx) })
	loops.Wait()
}

// pullLoop applies the ledger's events once at the start, and then whenever new ones arrive, until ctx ends.
func (svc *Service) pullLoop(ctx context.Context, newEvents <-chan struct{}, wakeOutbox chan struct{}) {
	var lastLogged string
	var readdressedAt uint64
	for turn := range svc.cfg.Changes.Every(ctx, svc.cfg.Poll, newEvents) {
		loop.Wake(wakeOutbox)
		if err := svc.pullAndReaddress(ctx, &readdressedAt); err != nil {
			// A failed pull is repeated at every poll, so the same error is logged only once.
			if ctx.Err() == nil && err.Error() != lastLogged {
				lastLogged = err.Error()
				svc.cfg.Log.Error("the inbox is behind the ledger", "err", err)
			}
			turn.AgainIf(true)
			continue
		}
		lastLogged = ""
		// An idle node sleeps until it is woken. It polls only while it is catching up or has commands to send.
		isCatchingUp := svc.replica.Writable() != nil
		turn.AgainIf(isCatchingUp || svc.outbox.HasPending())
	}
}

// pullAndReaddress applies the new events. An event may have moved a case, so the notices of entries that were written after
// its handover are then addressed to the balai that has it now. readdressedAt is the last event for which that was done.
func (svc *Service) pullAndReaddress(ctx context.Context, readdressedAt *uint64) error {
	if err := svc.Pull(ctx); err != nil {
		return err
	}
	newest := svc.heardEvent.Load()
	isCatchingUp := svc.replica.Writable() != nil
	if newest == *readdressedAt || isCatchingUp {
		return nil
	}
	*readdressedAt = newest
	return svc.changes.ReaddressLate(ctx)
}

// housekeepingLoop calls KeepHouse at its interval, and whenever it is woken, until ctx ends.
func (svc *Service) housekeepingLoop(ctx context.Context) {
	jobs := svc.cfg.Jobs
	if jobs == nil {
		jobs = schedule.New(schedule.Config{Now: svc.records.Now, Log: svc.cfg.Log})
	}
	jobs.Run(ctx, schedule.Job{Name: "handoff-upkeep", Run: svc.KeepHouse, Poll: svc.cfg.KeepHouse, Wake: svc.housekeeping})
}

// KeepHouse rotates the sealing key, anchors the audit trail in the ledger, drops expired packets and destroys old keys,
// each if it is due. It does nothing while this node's copy of the ledger cannot be trusted. Run calls it regularly.
func (svc *Service) KeepHouse(ctx context.Context) error {
	if svc.replica.Diverged.Load() || svc.replica.Restored.Load() {
		return nil
	}
	// The housekeeping jobs do not depend on each other, so each one runs even if an earlier one has failed.
	rotateErr := svc.sealKeys.RotateIfOld(ctx)
	anchorErr := svc.anchorIfDue(ctx)
	dropErr := svc.dropExpired(ctx)
	destroyErr := svc.sealKeys.DestroyOldKeys(ctx)
	var readdressErr error
	if svc.replica.Writable() == nil {
		// The pull loop repeats the notices of late entries only after a new event, which may be a day away.
		// A notice that was delivered does not prove that the entries were fetched, so they are repeated here too.
		readdressErr = svc.changes.ReaddressLate(ctx)
	}
	return errors.Join(rotateErr, anchorErr, dropErr, destroyErr, readdressErr)
}
