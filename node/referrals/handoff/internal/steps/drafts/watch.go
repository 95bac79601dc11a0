package drafts

import (
	"context"
	"errors"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/checks/obstacles"
)

// Run marks the prepared referrals that can no longer be sent, which gives their writers a task. It checks
// one when its case is written to, and all of them now and then, because consents expire and members leave.
// It also ends the proposals whose step has passed.
func (svc *Service) Run(ctx context.Context) {
	var seen rowcache.Moment
	checkedAll := time.Now()
	for turn := range svc.cfg.Changes.Every(ctx, svc.cfg.Poll, nil) {
		if svc.cfg.Replica.Writable() != nil {
			turn.AgainIf(true)
			continue
		}
		if time.Since(checkedAll) >= svc.cfg.KeepHouse {
			seen, checkedAll = 0, time.Now()
		}
		since := seen
		var errMarking error
		seen, errMarking = svc.markBlocked(ctx, since)
		errEnding := svc.endPassed(ctx, since) // second, so that it has seen all that the next turn skips
		if err := errors.Join(errMarking, errEnding); err != nil && ctx.Err() == nil {
			svc.cfg.Log.Warn("the prepared referrals could not be checked", "err", err)
		}
	}
}

// markBlocked checks the referrals whose cases were written to after a moment, and returns the moment that it saw.
func (svc *Service) markBlocked(ctx context.Context, since rowcache.Moment) (seen rowcache.Moment, err error) {
	var changed []string
	err = svc.cfg.Store.View(func(tx domain.Tx) error {
		seen = rowcache.MomentOf(tx)
		list, err := referralsTouched(tx, since)
		for _, p := range list {
			blocked, failed := svc.isBlocked(tx, p)
			err = errors.Join(err, failed)
			if failed == nil && blocked != p.Blocked {
				changed = append(changed, p.ID)
			}
		}
		return err
	})
	for _, id := range changed {
		// Each referral has its own transaction, so that one that fails does not keep the others from being marked.
		markErr := svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
			p, err := loadPrepared(tx, id)
			if err != nil {
				return err
			}
			if p.Blocked, err = svc.isBlocked(tx, p); err != nil {
				return err
			}
			return PutPrepared(tx, string(p.Case), p)
		})
		err = errors.Join(err, markErr)
	}
	return seen, err
}

func referralsTouched(tx domain.Tx, since rowcache.Moment) ([]referral.Draft, error) {
	written := map[domain.CaseID]bool{}
	for _, t := range []table.Name{table.Cases, table.Consents, table.Limits} {
		if !since.Written(tx, t, func(owner, _ string) { written[domain.CaseID(owner)] = true }) {
			return openReferrals(tx)
		}
	}
	if len(written) == 0 {
		return nil, nil
	}
	open, err := openReferrals(tx)
	return slices.DeleteFunc(open, func(p referral.Draft) bool {
		return !slices.ContainsFunc(p.What.About(), func(id domain.CaseID) bool { return written[id] })
	}), err
}

// isBlocked reports whether p waits for the head with an obstacle that its writer was not told of.
func (svc *Service) isBlocked(tx domain.Tx, p referral.Draft) (bool, error) {
	if p.State != referral.PreparedWaiting {
		return false, nil
	}
	list := svc.cfg.Obstacles.PreparedObstacles(tx, p)
	if p.Source != nil && p.Source.LackedConsent {
		list = slices.DeleteFunc(list, obstacles.Obstacle.LacksConsent)
	}
	described, err := list.Describe()
	return len(described) > 0, err
}
