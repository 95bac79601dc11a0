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
	"serasi/node/referrals/handoff/internal/record"
)

// Run marks the prepared referrals that can no longer be sent, which gives their writers a task. It checks
// one when a row changes that its check has read, and all of them now and then, because consents expire and members leave.
// It also ends the proposals whose step has passed.
func (svc *Service) Run(ctx context.Context) {
	follower := rowcache.Follower{Rows: []table.Name{preparedIndexTable.Name}}
	checkedAll := time.Now()
	for turn := range svc.cfg.Changes.Every(ctx, svc.cfg.Poll, nil) {
		if svc.cfg.Replica.Writable() != nil {
			turn.AgainIf(true)
			continue
		}
		if time.Since(checkedAll) >= svc.cfg.KeepHouse {
			follower.Reset()
			checkedAll = time.Now()
		}
		if err := svc.check(ctx, &follower); err != nil && ctx.Err() == nil {
			svc.cfg.Log.Warn("the prepared referrals could not be checked", "err", err)
		}
	}
}

// findings are what a check must write.
type findings struct {
	toMark []string           // referrals that are blocked now, or no longer
	passed []domain.HandoffID // with a proposal whose step has passed
}

// check gives each finding its own transaction, so that one that fails holds back no other.
func (svc *Service) check(ctx context.Context, follower *rowcache.Follower) error {
	var found findings
	failed := svc.cfg.Store.View(func(tx domain.Tx) (err error) {
		stale, all := follower.Stale(tx, time.Time{})
		if all {
			var ids []string
			ids, err = openPreparedIDs(tx)
			for _, id := range ids {
				stale = append(stale, rowcache.Key{Table: preparedIndexTable.Name, ID: id})
			}
		}
		tracker := rowcache.Track(tx)
		for _, key := range stale {
			checkErr := follower.Derive(tracker, key, func() error { return svc.checkOne(tracker, key.ID, &found) })
			err = errors.Join(err, checkErr)
		}
		return err
	})
	for _, id := range found.toMark {
		err := svc.cfg.Store.Update(ctx, func(tx domain.Tx) error { return svc.mark(tx, id) })
		failed = errors.Join(failed, err)
	}
	for _, id := range found.passed {
		err := svc.cfg.Records.Update(ctx, id, func(tx domain.Tx, rec record.Record) error {
			return svc.endProposals(tx, rec, func(p referral.Draft) bool { return svc.hasPassed(p, rec) })
		})
		failed = errors.Join(failed, err)
	}
	return failed
}

func (svc *Service) checkOne(tx domain.Tx, id string, found *findings) error {
	p, err := loadPrepared(tx, id)
	if errors.Is(err, domain.NotFound) { // erased
		return nil
	}
	if err != nil {
		return err
	}
	if !p.Open() {
		return nil
	}
	if p.What.Handoff != "" {
		rec, exists, err := record.Load(tx, p.What.Handoff)
		if err != nil {
			return err
		}
		if exists && svc.hasPassed(p, rec) {
			found.passed = append(found.passed, rec.ID)
		}
	}
	if len(p.What.About()) == 0 {
		return nil
	}
	blocked, err := svc.isBlocked(tx, p)
	if err == nil && blocked != p.Blocked {
		found.toMark = append(found.toMark, id)
	}
	return err
}

func (svc *Service) mark(tx domain.Tx, id string) error {
	p, err := loadPrepared(tx, id)
	if err != nil {
		return err
	}
	if p.Blocked, err = svc.isBlocked(tx, p); err != nil {
		return err
	}
	return PutPrepared(tx, string(p.Case), p)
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
