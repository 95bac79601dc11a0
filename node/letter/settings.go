package letter

import (
	"context"
	"fmt"
	"reflect"

	"serasi/node/casework"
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
		return svc.cfg.Defaults, nil
	}
	return s, nil
}

// Settings returns letterheads, officials, delegations, numbering and the rest.
func (svc *Service) Settings(ctx context.Context, by casework.Actor) (s Settings, err error) {
	x := auditEntry{by: by, act: casework.Find, what: ofSettings}
	err = svc.cfg.Store.View(func(tx casework.Tx) error {
		if err := svc.cfg.Gate.Check(tx, by, casework.Find, nil); err != nil {
			return err
		}
		s, err = svc.settings(tx)
		return err
	})
	if err != nil {
		return Settings{}, svc.cfg.Deny(ctx, x.line(), err)
	}
	return s, nil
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
	x := auditEntry{by: by, act: casework.SetUp, what: ofSettings}
	err := svc.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		if err := svc.cfg.Gate.Check(tx, by, casework.SetUp, nil); err != nil {
			return err
		}
		was, err := svc.settings(tx)
		if err != nil {
			return err
		}
		if was.Version != version {
			return casework.Stale(was, s)
		}
		// Only the head decides who may sign for the head.
		if !reflect.DeepEqual(was.Delegations, s.Delegations) {
			if err := svc.cfg.Gate.Check(tx, by, casework.Offer, nil); err != nil {
				return err
			}
		}
		s.Version = was.Version + 1
		if err := tx.Put(table.Settings, casework.NodeOwner, SettingsRow, s); err != nil {
			return putErr("the settings of letters", err)
		}
		return svc.cfg.Record(tx, x.line())
	})
	if err != nil {
		return Settings{}, svc.cfg.Deny(ctx, x.line(), err)
	}
	return s, nil
}
