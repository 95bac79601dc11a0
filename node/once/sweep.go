package once

import (
	"context"
	"fmt"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/table"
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
// once an hour; a node calls it in its housekeeping, so that it is done on a quiet day too.
func (b *Book) Sweep(ctx context.Context) (int, error) {
	n := 0
	err := b.store.Update(ctx, func(tx casework.Tx) error {
		var old []string
		lived, err := b.runningSeconds(tx)
		if err != nil {
			return err
		}
		if err := tx.Put(table.Settings, casework.NodeOwner, livedRow, lived); err != nil {
			return err
		}
		err = tx.Each(table.Replays, casework.NodeOwner, "", func(id string, decode func(any) error) (bool, error) {
			var o Outcome
			if err := decode(&o); err != nil {
				return false, err
			}
			if o.expired(lived) {
				old = append(old, id)
			}
			return true, nil
		})
		if err != nil {
			return err
		}
		for _, id := range old {
			if err := tx.Delete(table.Replays, casework.NodeOwner, id); err != nil {
				return err
			}
		}
		n = len(old)
		return nil
	})
	if err != nil {
		return 0, fmt.Errorf("sweep kept answers: %w", err)
	}
	return n, nil
}
