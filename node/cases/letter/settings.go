package letter

import (
	"context"
	"fmt"
	"reflect"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// settings returns the stored settings, or the defaults.
func (svc *Service) settings(tx domain.Tx) (Settings, error) {
	var s Settings
	found, err := SettingsRow.Get(tx, &s)
	if err != nil {
		return s, fmt.Errorf("read the settings of letters: %w", err)
	}
	if !found {
		s = svc.cfg.Defaults
		s.Heads = slices.Clone(s.Heads)
	}
	for i, head := range s.Heads {
		isReplaced := slices.ContainsFunc(s.Heads, func(next Letterhead) bool { return head.From < next.From && next.From <= svc.today() })
		if svc.cfg.UpdateHead != nil && !isReplaced {
			s.Heads[i] = svc.cfg.UpdateHead(head)
		}
	}
	return s, nil
}

// Settings returns letterheads, officials, delegations, numbering and the rest.
func (svc *Service) Settings(ctx context.Context, by domain.Actor) (s Settings, err error) {
	err = svc.cfg.Authorize(ctx, by, domain.Find, ofSettings, func(tx domain.Tx) error {
		s, err = svc.settings(tx)
		return err
	})
	return s, err
}

// SetUp replaces the settings that were read at version. Letters that are signed
// stay as they are. Delegations are changed by the head alone.
//
// The error is Invalid with the fields, Forbidden, or Conflict with both texts
// if somebody else changed them meanwhile.
func (svc *Service) SetUp(ctx context.Context, by domain.Actor, version uint64, s Settings) (Settings, error) {
	if err := domain.JoinFieldErrors(s.Check()...); err != nil {
		return s, err
	}
	err := svc.cfg.Write(ctx, by, domain.SetUp, ofSettings, func(r *domain.GuardedTx) error {
		was, err := svc.settings(r)
		if err != nil {
			return err
		}
		if was.Version != version {
			return domain.Stale(was, s)
		}
		// Only the head decides who may sign for the head.
		if !reflect.DeepEqual(was.Delegations, s.Delegations) {
			if err := r.May(domain.Offer, nil); err != nil {
				return err
			}
		}
		s.Version = was.Version + 1
		if err := SettingsRow.Put(r, s); err != nil {
			return putErr("the settings of letters", err)
		}
		return nil
	})
	return stored.ZeroOnError(s, err)
}
