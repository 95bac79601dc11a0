package record

import (
	"context"
	"fmt"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

func (svc *Store) Where(want func(Record) bool) ([]Record, error) {
	return stored.In(svc.cfg.Store.View, func(tx domain.Tx) ([]Record, error) { return Where(tx, want) })
}

func (svc *Store) Get(id domain.HandoffID) (Record, error) {
	return stored.In(svc.cfg.Store.View, func(tx domain.Tx) (Record, error) { return Need(tx, id) })
}

// Update runs f in a write transaction with the row of a handoff. To change the row, f calls Put.
func (svc *Store) Update(ctx context.Context, id domain.HandoffID, f func(domain.Tx, Record) error) error {
	return svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		rec, err := Need(tx, id)
		if err != nil {
			return err
		}
		return f(tx, rec)
	})
}

// ReadRow reads one row that the node owns, in a transaction of its own.
func (svc *Store) ReadRow[T any](t stored.Table[T], id string, into *T) (found bool, err error) {
	err = svc.cfg.Store.View(func(tx domain.Tx) error {
		found, err = t.Get(tx, domain.NodeOwner, id, into)
		return err
	})
	if err != nil {
		return false, fmt.Errorf("read row %q of %s: %w", id, t.Name, err)
	}
	return found, nil
}

// Now is the time that goes into rows: in UTC, without a monotonic reading.
func (svc *Store) Now() time.Time { return svc.cfg.Clock().UTC().Round(0) }

// Audit records what the node did by itself with a handoff.
func (svc *Store) Audit(tx domain.Tx, act domain.Action, what string, rec Record) error {
	line := TheNode.Did(act, what)
	line.Case, line.Handoff = rec.Case, rec.ID
	return svc.cfg.Record(tx, line)
}

var TheNode = domain.Actor{Via: "node"}

// ReadSetting is ReadRow for a setting.
func (svc *Store) ReadSetting[T any](s stored.Setting[T], into *T) (found bool, err error) {
	return stored.In(svc.cfg.Store.View, func(tx domain.Tx) (bool, error) { return s.Get(tx, into) })
}
