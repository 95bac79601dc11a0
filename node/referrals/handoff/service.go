package handoff

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"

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
	"serasi/node/referrals/handoff/internal/steps/resend"
	"serasi/node/referrals/handoff/internal/views"
)

// A Service transfers cases between this balai and others. Its methods may be called concurrently, but Run only once.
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
	resends     *resend.Service
	obstacles   *obstacles.Checker
	drafts      *drafts.Service
	steps       *steps.Service
	views       *views.Service
	groups      *groups.Service
	protective  *protective.Service
	holders     *holders.Service
	inbound     *inbound.Service

	housekeeping chan struct{}   // A send on this channel runs KeepHouse before its interval has passed.
	alignAfter   <-chan struct{} // The check of all local cases against the ledger waits until this is closed.

	lease       leaseClock    // Editable refuses edits once this has measured more than Lease.
	newestEvent atomic.Uint64 // This is the number of the newest event that Pull has found in this node's copy of the ledger.

	// restoration is zero unless this node was started from a backup or from a copy of its data folder.
	restoration restoration
	// past is nil unless the ledger was rebuilt from older data after a disaster. It then holds the events that this node had applied
	// before, so that none is applied twice. It has no lock, because only Pull uses it once Run has begun.
	past *pastHistory
}

// Open returns the service that transfers this node's cases. It starts no background work, which is left to Run.
//
// If the node was restored from a backup, Open marks the ledger commands that were still queued in the backup as Undecided.
// They are not sent until a user confirms them, because they may be out of date.
func Open(cfg Config) (*Service, error) {
	if err := cfg.Check(); err != nil {
		return nil, err
	}
	svc := &Service{cfg: cfg.withDefaults(), housekeeping: make(chan struct{}, 1)}
	svc.connect()
	// As a safety check after every start, Pull compares all local cases with the ledger once it has caught up.
	// This is not crash recovery: an interrupted transfer continues because Run finds its command still stored in the outbox.
	svc.replica.Misaligned.Store(true)
	if err := outbox.RebuildIndex(context.Background(), svc.cfg.Store); err != nil {
		return nil, fmt.Errorf("open the handoff service: %w", err)
	}
	if err := svc.holdRestored(); err != nil {
		return nil, fmt.Errorf("open the handoff service: %w", err)
	}
	if err := svc.loadLease(); err != nil {
		return nil, fmt.Errorf("open the handoff service: %w", err)
	}
	return svc, nil
}

// Run applies ledger events, sends queued commands, downloads case files and does maintenance until ctx ends. It returns when all of that
// has stopped. Each loop starts from the database, and so continues whatever a crash or a shutdown has interrupted.
func (svc *Service) Run(ctx context.Context) {
	newEvents, unsubscribe := svc.cfg.Ledger.Subscribe()
	defer unsubscribe()
	// pullLoop uses this channel to tell the outbox of new ledger events, because a queued command may be waiting for one.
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
			// Applying the ledger's events is retried at every poll, so an error that repeats is logged only once.
			if ctx.Err() == nil && err.Error() != lastLogged {
				lastLogged = err.Error()
				svc.cfg.Log.Error("the inbox is behind the ledger", "err", err)
			}
			turn.AgainIf(true)
			continue
		}
		lastLogged = ""
		// An idle node sleeps until it is woken. It polls only while its copy of the ledger is not usable, or it has commands to send.
		isCatchingUp := svc.replica.Writable() != nil
		turn.AgainIf(isCatchingUp || svc.outbox.HasPending())
	}
}

// pullAndReaddress applies new ledger events. If this node holds entries for a case that has left, it then notifies the balai that has
// the case now, which an event may have changed. readdressedAt is the last event for which that was done.
func (svc *Service) pullAndReaddress(ctx context.Context, readdressedAt *uint64) error {
	if err := svc.Pull(ctx); err != nil {
		return err
	}
	if err := svc.endOffersIfRevoked(ctx); err != nil {
		return err
	}
	newest := svc.newestEvent.Load()
	isCatchingUp := svc.replica.Writable() != nil
	if newest == *readdressedAt || isCatchingUp {
		return nil
	}
	*readdressedAt = newest
	// A node that returns after weeks must not wait for the next round of maintenance before it can edit again.
	if lease, err := svc.leaseState(); err == nil && svc.needsRenewal(lease) {
		loop.Wake(svc.housekeeping)
	}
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

// KeepHouse does the maintenance that is due: it rotates this node's encryption key, writes the audit log's hash to the ledger, which
// renews the Lease, and deletes expired case file exports and old keys. It also asks for unreadable messages that were never asked for.
// It does nothing while this node's copy of the ledger contradicts the events applied so far, or is catching up after a restore.
// Run calls it regularly.
func (svc *Service) KeepHouse(ctx context.Context) error {
	if svc.replica.Diverged.Load() || svc.replica.Restored.Load() {
		return nil
	}
	// The maintenance jobs do not depend on each other, so each one runs even if an earlier one has failed.
	rotateErr := svc.sealKeys.RotateIfOld(ctx)
	anchorErr := svc.anchorIfDue(ctx)
	silenceErr := svc.saveSilence(ctx)
	dropErr := svc.dropExpired(ctx)
	destroyErr := svc.sealKeys.DestroyOldKeys(ctx)
	resendErr := svc.resends.AskOverdue(ctx)
	var readdressErr error
	if svc.replica.Writable() == nil {
		// Remind other balai to fetch the entries that staff wrote here for cases that have since left. pullLoop does that only after a
		// new ledger event, which may be a day away, and a delivered reminder does not prove that they were fetched.
		readdressErr = svc.changes.ReaddressLate(ctx)
	}
	return errors.Join(rotateErr, anchorErr, silenceErr, dropErr, destroyErr, resendErr, readdressErr)
}
