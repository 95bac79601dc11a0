package idempotency

import (
	"context"
	"fmt"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

const sweepEvery = time.Hour

// sweepIfDue sweeps at most once an hour.
func (b *Book) sweepIfDue(ctx context.Context) error {
	up := b.up()
	b.mu.Lock()
	due := b.swept == 0 || up-b.swept >= sweepEvery
	if due {
		b.swept = max(up, 1)
	}
	b.mu.Unlock()
	if !due {
		return nil
	}
	_, err := b.Sweep(ctx)
	return err
}

// Sweep deletes the outcomes that are a day old and returns how many there were. Reserve does it
// once an hour; a node calls it too, so that it is done on a quiet day.
func (b *Book) Sweep(ctx context.Context) (int, error) {
	n := 0
	old, err := b.expiredRows()
	if err != nil {
		return 0, fmt.Errorf("find old answers: %w", err)
	}
	err = b.store.Update(ctx, func(tx domain.Tx) error {
		lived, err := b.runningSeconds(tx)
		if err != nil {
			return err
		}
		for _, id := range old {
			var o Outcome
			found, err := replaysTable.Get(tx, domain.NodeOwner, id, &o)
			if err == nil && found && o.expired(lived) { // else its number was taken anew meanwhile
				n, err = n+1, tx.Delete(table.Replays, domain.NodeOwner, id)
			}
			if err != nil {
				return err
			}
		}
		return livedRow.Put(tx, lived)
	})
	if err != nil {
		return 0, fmt.Errorf("sweep kept answers: %w", err)
	}
	return n, nil
}

func (b *Book) expiredRows() ([]string, error) {
	return stored.In(b.store.View, func(tx domain.Tx) ([]string, error) {
		lived, err := b.runningSeconds(tx)
		if err != nil {
			return nil, err
		}
		return replaysTable.IDsWhere(tx, func(o Outcome) bool { return o.expired(lived) })
	})
}

// tableHooks look after the kept answers. Nobody can tell whom one is about, so an erasure takes the
// words out of all. Each write still counts as done.
func (b *Book) tableHooks() []feature.TableHooks {
	return []feature.TableHooks{{
		Table:  table.Replays,
		Sweep:  func(ctx context.Context) error { _, err := b.Sweep(ctx); return err },
		Search: func(domain.Tx, func(feature.Row)) error { return nil },
		Erase: func(ctx context.Context, _ feature.Who, _ []feature.Row) error {
			return b.store.Update(ctx, func(tx domain.Tx) error {
				err := replaysTable.Scan(tx, domain.NodeOwner, "", func(id string, decode func(*Outcome) error) (bool, error) {
					var o Outcome
					if err := decode(&o); err != nil || len(o.Body) == 0 {
						return true, err
					}
					o.Body, o.Header, o.Shown = nil, nil, true
					return true, replaysTable.Put(tx, domain.NodeOwner, id, o)
				})
				// A lost answer must not keep the words in the others. The erasure is repeated after the repair.
				return feature.IgnoreDamage(err)
			})
		},
	}}
}
