package batch

import (
	"context"
	"errors"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/loop"
)

const (
	// A request works only on a batch of at most this size, and for this long. Run does the rest.
	casesInRequest = 100
	timeInRequest  = 3 * time.Second

	retryEvery  = time.Minute
	previewLife = 24 * time.Hour
)

// Start carries out a preview. A long batch is still Running when Start returns. A second call does nothing twice.
func (s *Service) Start(ctx context.Context, by domain.Actor, id string) (Batch, error) {
	return s.advance(ctx, by, id, func(tx domain.Tx, h header) error {
		switch {
		case h.State != Previewed:
			return nil
		case operations[h.Action].do == nil:
			return domain.Conflict.Because("write a collective referral for each group of this preview")
		case s.isExpired(h):
			return domain.Conflict.Because("this preview is more than a day old; select the cases again")
		}
		h.State = Running
		return h.save(tx)
	})
}

// Undo stops a batch and takes back what it did. What was changed since is kept, and listed with the reason.
func (s *Service) Undo(ctx context.Context, by domain.Actor, id string) (Batch, error) {
	return s.advance(ctx, by, id, func(tx domain.Tx, h header) error {
		switch h.State {
		case Previewed:
			return domain.Conflict.Because("this is only a preview, so there is nothing to take back")
		case Running, Finished:
			return h.endRun(tx, Undoing)
		default:
			return nil
		}
	})
}

func (s *Service) advance(ctx context.Context, by domain.Actor, id string, change func(domain.Tx, header) error) (Batch, error) {
	var h header
	var due []item
	err := s.cfg.Write(ctx, by, domain.Find, ofBatch, func(r *domain.GuardedTx) (err error) {
		if h, err = loadHeader(r, by.User, id); err != nil {
			return err
		}
		if err := mayEver(r, by, h.Action); err != nil {
			return err
		}
		h.Via, h.Token = by.Via, by.Token
		if err := change(r, h); err != nil {
			return err
		}
		h, due, err = loadDue(r, by.User, id)
		return err
	})
	if err != nil {
		return Batch{}, err
	}
	if h.State.Busy() && !s.finishInRequest(ctx, by, h, due) {
		loop.Wake(s.wake)
	}
	return s.Get(ctx, by, id, "", 0)
}

func (s *Service) finishInRequest(ctx context.Context, by domain.Actor, h header, due []item) bool {
	if len(due) > casesInRequest {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, timeInRequest)
	defer cancel()
	run := runner{
		Service: s,
		actor:   func() (domain.Actor, error) { return by, nil },
		saveProgress: func(f func(domain.Tx) error) error {
			return s.cfg.Write(ctx, by, domain.Find, ofBatch, func(r *domain.GuardedTx) error { return f(r) })
		},
	}
	return run.work(ctx, h, due) == nil
}

// loadDue returns a batch and the cases that still have to be done, or undone.
func loadDue(tx domain.Tx, user domain.UserID, id string) (header, []item, error) {
	h, err := loadHeader(tx, user, id)
	if err != nil || !h.State.Busy() {
		return h, nil, err
	}
	due := Ready
	if h.State == Undoing {
		due = Done
	}
	items, err := h.items(tx)
	return h, slices.DeleteFunc(items, func(it item) bool { return it.Outcome != due }), err
}

// Run finishes long batches, and those that a restart interrupted, until ctx ends.
func (s *Service) Run(ctx context.Context) {
	for range loop.Every(ctx, retryEvery, s.wake) {
		busy, err := stored.In(s.cfg.Store.View, func(tx domain.Tx) ([]header, error) {
			return batchesTable.Where(tx, func(h header) bool { return h.State.Busy() })
		})
		for _, h := range busy {
			// A batch that fails does not hold up the others.
			batchErr := s.resume(ctx, h)
			err = errors.Join(err, batchErr)
		}
		if err != nil && ctx.Err() == nil {
			s.cfg.Log.Warn("a batch is interrupted and will be tried again", "err", err)
		}
	}
}

func (s *Service) resume(ctx context.Context, h header) error {
	var due []item
	err := s.cfg.Store.View(func(tx domain.Tx) (err error) {
		h, due, err = loadDue(tx, h.User, h.ID)
		return err
	})
	if err != nil || !h.State.Busy() {
		return err
	}
	run := runner{
		Service: s,
		// The account is read for each case, so that a revoked role or grant counts at once.
		actor: func() (domain.Actor, error) {
			by, err := s.cfg.Actor(h.User, h.Via)
			by.Token = h.Token
			return by, err
		},
		// The batch must end even if its user has lost all access.
		saveProgress: func(f func(domain.Tx) error) error { return s.cfg.Store.Update(ctx, f) },
	}
	return run.work(ctx, h, due)
}

// A runner works through the cases of a batch, in a request or in the background.
type runner struct {
	*Service
	actor        func() (domain.Actor, error)
	saveProgress func(func(domain.Tx) error) error
}

// work may run twice at the same time for one batch.
func (s runner) work(ctx context.Context, h header, due []item) error {
	for _, it := range due {
		by, err := s.actor()
		if err == nil {
			err = step{s.Service, it, by, h.Input}.commit(ctx, h)
		}
		if err != nil {
			err = s.recordFailure(ctx, h, it, err)
		}
		if err != nil && !errors.Is(err, errSuperseded) {
			return err
		}
		if s.cfg.CrashPoint != nil {
			s.cfg.CrashPoint("batch.case")
		}
	}
	return s.saveProgress(func(tx domain.Tx) error {
		current, err := loadHeader(tx, h.User, h.ID)
		switch {
		case err != nil || current.State != h.State:
			return err
		case h.State == Undoing:
			return current.endRun(tx, Undone)
		}
		return current.endRun(tx, Finished)
	})
}

// recordFailure gives up on one case, so that it does not hold up the others. It returns an error that may pass.
func (s runner) recordFailure(ctx context.Context, h header, it item, failure error) error {
	if ctx.Err() != nil || errors.Is(failure, errSuperseded) || errors.Is(failure, domain.Unavailable) {
		return failure
	}
	if !isRefusal(failure) {
		s.cfg.Log.Error("a case of a batch failed", "batch", h.ID, "case", it.Case, "err", failure)
		failure = domain.Conflict.Because("the server could not save this; try it in the case itself")
	}
	return s.saveProgress(func(tx domain.Tx) error {
		if err := checkStillDue(tx, h, it); err != nil {
			return err
		}
		it.refuse(failure)
		return it.save(tx)
	})
}
