package idempotency_test

import (
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/platform/idempotency"
)

// interruptedStore calls afterView once, when the next view has ended.
type interruptedStore struct {
	domain.Store
	afterView func()
}

func (s *interruptedStore) View(f func(domain.Tx) error) error {
	if after := s.afterView; after != nil {
		s.afterView = nil
		defer after()
	}
	return s.Store.View(f)
}

func TestASweepKeepsANumberThatWasTakenMeanwhile(t *testing.T) {
	store, up := &interruptedStore{Store: domaintest.NoScans(new(domaintest.Store), table.Replays)}, time.Second
	book := idempotency.New(store, time.Now, func() time.Duration { return up })
	reserve := func() {
		if _, found, err := book.Reserve(t.Context(), "budi", "1", "route"); err != nil || found {
			t.Fatalf("the number is not free: %v", err)
		}
	}
	reserve()
	up, store.afterView = 25*time.Hour, reserve
	for _, want := range []int{0, 1} {
		if n, err := book.Sweep(t.Context()); err != nil || n != want {
			t.Errorf("after %v: swept %d, want %d; %v", up, n, want, err)
		}
		up += 25 * time.Hour
	}
}
