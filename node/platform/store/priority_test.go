package store_test

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/store"
)

func TestAnUpdateWithPriorityOvertakesThoseThatWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db, _ := fresh(t)
		const background = 50
		var ran atomic.Int32
		update := func(ctx context.Context, id string, work func()) {
			err := db.Update(ctx, func(tx domain.Tx) error {
				work()
				return tx.Put(table.Cases, id, id, "x")
			})
			if err != nil {
				t.Error(err)
			}
		}
		var all sync.WaitGroup
		for range background {
			all.Go(func() {
				update(t.Context(), "transferred", func() {
					<-time.After(4 * time.Millisecond)
					ran.Add(1)
				})
			})
		}
		<-time.After(50 * time.Millisecond)
		before := ran.Load()
		update(store.WithPriority(t.Context()), "typed", func() {})
		if others := ran.Load() - before; others > 3 {
			t.Errorf("it has waited for %d other updates", others)
		}
		all.Wait()
		if ran.Load() != background {
			t.Errorf("%d of %d other updates have run", ran.Load(), background)
		}
	})
}
