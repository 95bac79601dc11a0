package letter

import (
	"context"
	"fmt"
	"reflect"
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// settings returns the stored settings, or the defaults.
func (svc *Service) settings(tx casework.Tx) (Settings, error) {
	var s Settings
	found, err := tx.Get(table.Settings, casework.NodeOwner, SettingsRow, &s)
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
func (svc *Service) Settings(ctx context.Context, by casework.Actor) (s Settings, err error) {
	err = svc.cfg.Ask(ctx, by, casework.Find, ofSettings, func(tx casework.Tx) error {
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
func (svc *Service) SetUp(ctx context.Context, by casework.Actor, version uint64, s Settings) (Settings, error) {
	if err := casework.Faulty(s.Check()...); err != nil {
		return s, err
	}
	err := svc.cfg.Write(ctx, by, casework.SetUp, ofSettings, func(r *casework.Reader) error {
		was, err := svc.settings(r)
		if err != nil {
			return err
		}
		if was.Version != version {
			return casework.Stale(was, s)
		}
		// Only the head decides who may sign for the head.
		if !reflect.DeepEqual(was.Delegations, s.Delegations) {
			if err := r.May(casework.Offer, nil); err != nil {
				return err
			}
		}
		s.Version = was.Version + 1
		if err := r.Put(table.Settings, casework.NodeOwner, SettingsRow, s); err != nil {
			return putErr("the settings of letters", err)
		}
		return nil
	})
	return stored.UnlessFailed(s, err)
}
