package views

import (
	"cmp"
	"context"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/checks/permission"
	"serasi/node/referrals/handoff/internal/record"
)

// feedInterval is the least time between two looks of a waiting call while the database is busy.
const feedInterval = 100 * time.Millisecond

var errVoidCursor = domain.Conflict.Because("this server was restored since that cursor was given out; begin again without one")

// HandoffChanges returns the handoffs that by may read and that have changed after a cursor. It waits while there is none.
// The error is Forbidden, Invalid, or Conflict if a restore has voided the cursor.
func (svc *Service) HandoffChanges(ctx context.Context, by domain.Actor, q referral.ChangeQuery) (referral.HandoffChanges, error) {
	limit, err := paging.Limit(q.Limit)
	if err != nil {
		return referral.HandoffChanges{}, err
	}
	if q.After == "" {
		last, err := svc.lastChange(ctx, by)
		return stored.ZeroOnError(referral.HandoffChanges{Items: []referral.Handoff{}, Cursor: last.Cursor()}, err)
	}
	at, err := record.ParseCursor(q.After)
	if err != nil {
		return referral.HandoffChanges{}, err
	}
	items, err := svc.changesAfter(ctx, by, &at, limit)
	if err != nil {
		return referral.HandoffChanges{}, err
	}
	if len(items) == 0 {
		items, err = svc.awaitChanges(ctx, by, &at, limit, q)
	}
	return stored.ZeroOnError(referral.HandoffChanges{Items: append([]referral.Handoff{}, items...), Cursor: at.Cursor()}, err)
}

func (svc *Service) awaitChanges(
	ctx context.Context, by domain.Actor, at *record.ChangePosition, limit int, q referral.ChangeQuery,
) ([]referral.Handoff, error) {
	waiting, stop := context.WithTimeout(ctx, q.Wait)
	defer stop()
	go func() {
		select {
		case <-q.Stop:
			stop()
		case <-waiting.Done():
		}
	}()
	for range svc.cfg.Base.Changes.Every(waiting, feedInterval, nil) {
		items, err := svc.changesAfter(ctx, by, at, limit)
		if err != nil {
			return nil, err
		}
		if len(items) > 0 {
			return items, nil
		}
	}
	return nil, nil
}

// lastChange writes no audit line, so a program that only waits does not fill the trail.
func (svc *Service) lastChange(ctx context.Context, by domain.Actor) (last record.ChangePosition, err error) {
	err = svc.cfg.Authorize(ctx, by, permission.RightToList, "handoffs", func(tx domain.Tx) (err error) {
		last, err = record.LastChange(tx)
		return err
	})
	return last, err
}

// changesAfter moves at past the handoffs that it returns, and past those that by may not see.
func (svc *Service) changesAfter(
	ctx context.Context, by domain.Actor, at *record.ChangePosition, limit int,
) (items []referral.Handoff, _ error) {
	last, err := svc.lastChange(ctx, by)
	if err != nil {
		return nil, err
	}
	if last.Epoch != at.Epoch || last.Change < at.Change {
		return nil, errVoidCursor
	}
	if last.Change == at.Change {
		return nil, nil
	}
	reached := last.Change
	err = svc.cfg.ReadVia(ctx, by, domain.ReadCase, "handoffs", func(r *domain.GuardedTx) error {
		if err := r.May(permission.RightToList, nil); err != nil {
			return err
		}
		changed, err := svc.entriesChanged(r, at.Change, last.Change)
		if err != nil {
			return err
		}
		for _, e := range changed {
			if items, err = svc.appendIfVisible(items, r, by, e.id); err != nil {
				return err
			}
			if len(items) == limit {
				reached = e.change
				break
			}
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	at.Change = reached
	return items, nil
}

// entriesChanged leaves out a handoff that has changed again after the change until. The next call returns that one.
func (svc *Service) entriesChanged(tx domain.Tx, after, until uint64) ([]*listEntry, error) {
	all, err := svc.listEntries(tx, referral.HandoffQuery{}, svc.cfg.Records.Now())
	changed := slices.DeleteFunc(slices.Clone(all), func(e *listEntry) bool { return e.change <= after || e.change > until })
	slices.SortFunc(changed, func(a, b *listEntry) int { return cmp.Compare(a.change, b.change) })
	return changed, err
}

func (svc *Service) appendIfVisible(
	items []referral.Handoff, r *domain.GuardedTx, by domain.Actor, id domain.HandoffID,
) ([]referral.Handoff, error) {
	rec, err := record.Need(r, id)
	if err != nil {
		return nil, err
	}
	visibility, err := svc.cfg.Permissions.VisibilityInList(r, by, rec)
	if err != nil {
		return nil, err
	}
	if visibility == permission.Hidden {
		return items, nil
	}
	item, err := svc.ListItem(r, by, rec, visibility)
	return append(items, item), err
}
