package merger

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/platform/loop"
)

const (
	stepEvery = time.Second      // while a merger is under way
	lookEvery = 10 * time.Minute // otherwise, unless the ledger has news
)

// Run follows the ledger and moves cases until ctx ends.
func (s *Service) Run(ctx context.Context) {
	news, cancel := s.cfg.Subscribe()
	defer cancel()
	var logged string
	for loop.Pause(ctx, stepEvery, s.wake) {
		busy, err := s.step(ctx)
		if err != nil && ctx.Err() == nil && err.Error() != logged {
			logged = err.Error()
			s.cfg.Log.Error("a merger does not go on", "err", err)
		}
		if !busy && err == nil {
			loop.Pause(ctx, lookEvery, news)
		}
	}
}

func (s *Service) step(ctx context.Context) (busy bool, _ error) {
	members := s.cfg.Members()
	was, err := stored.In(s.cfg.Store.View, readRecords)
	if err != nil {
		return false, err
	}
	// The ledger of a node that is starting or was restored may not have the officers' decision yet.
	if members == nil || !s.cfg.Handoffs.Level() {
		return len(was) > 0 || len(s.decided(members, nil)) > 0, nil
	}
	now := s.decided(members, was)
	for i := range now {
		// A merger that fails does not hold up the others, and the progress of all is saved.
		advanceErr := s.advance(ctx, &now[i])
		err = errors.Join(err, advanceErr)
		busy = busy || !now[i].Done
	}
	if !slices.Equal(was, now) {
		saveErr := s.cfg.Store.Update(ctx, func(tx domain.Tx) error { return s.save(tx, was, now) })
		err = errors.Join(err, saveErr)
	}
	return busy, err
}

// decided returns the mergers that the ledger names for this balai. An approval holds only for its successor.
func (s *Service) decided(members map[domain.BalaiCode]Member, known []record) (list []record) {
	for _, from := range slices.Sorted(maps.Keys(members)) {
		to := from
		for members[to].Successor != "" {
			to = members[to].Successor
		}
		r, isKnown := find(known, from, to)
		isOut := members[from].IsOut
		if to == from || from != s.cfg.Balai && to != s.cfg.Balai || isOut && !isKnown {
			continue
		}
		r.From, r.To, r.Done = from, to, isOut
		list = append(list, r)
	}
	return list
}

func find(list []record, from, to domain.BalaiCode) (record, bool) {
	return domain.First(list, func(r record) bool { return r.From == from && r.To == to })
}

// save stores what has changed, and tells the heads and IT admins of each beginning and end.
func (s *Service) save(tx domain.Tx, was, now []record) error {
	if current, err := readRecords(tx); err != nil || !slices.Equal(current, was) {
		return err // a head has just approved; the next step saves
	}
	users, err := domain.UsersTable.Rows(tx, domain.NodeOwner)
	if err != nil {
		return err
	}
	var told []domain.UserID
	for _, u := range users {
		if !u.Disabled && (slices.Contains(u.Roles, domain.Head) || slices.Contains(u.Roles, domain.AdminIT)) {
			told = append(told, u.ID)
		}
	}
	successor := ""
	for _, r := range now {
		if r.From == s.cfg.Balai {
			successor = s.cfg.BalaiName(r.To)
		}
		notice := access.Notice{Kind: access.NoticeMerger, By: s.cfg.BalaiName(r.From)}
		before, isKnown := find(was, r.From, r.To)
		if r.Done {
			notice.Kind = access.NoticeMergerDone
		}
		if !isKnown || r.Done && !before.Done {
			if err := s.cfg.Notify(tx, notice, told...); err != nil {
				return err
			}
		}
	}
	if err := feature.CloseIntake(tx, successor); err != nil {
		return err
	}
	return SettingsRow.Put(tx, now)
}

func (s *Service) advance(ctx context.Context, r *record) error {
	if r.From == s.cfg.Balai {
		return s.send(ctx, r)
	}
	open, moved, err := s.cfg.Handoffs.MergerTransfers(r.From)
	s.setProgress(r.From, progress{underWay: len(open), moved: moved})
	if r.Approved.IsZero() {
		return err
	}
	for _, id := range open {
		// A transfer that fails does not hold up the others.
		transferErr := s.cfg.Handoffs.AdvanceMergerTransfer(ctx, id)
		err = errors.Join(err, transferErr)
	}
	return err
}

func (s *Service) setProgress(from domain.BalaiCode, p progress) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.progress[from] = p
}
