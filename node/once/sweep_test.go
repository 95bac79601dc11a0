package once_test

import (
	"testing"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/caseworktest"
	"serasi/node/casework/table"
	"serasi/node/once"
)

// interruptedStore calls afterView once, when the next view has ended.
type interruptedStore struct {
	casework.Store
	afterView func()
}

func (s *interruptedStore) View(f func(casework.Tx) error) error {
	if after := s.afterView; after != nil {
		s.afterView = nil
		defer after()
	}
	return s.Store.View(f)
}

func TestASweepKeepsANumberThatWasTakenMeanwhile(t *testing.T) {
	store, up := &interruptedStore{Store: caseworktest.NoScans(new(caseworktest.Store), table.Replays)}, time.Second
	book := once.New(store, time.Now, func() time.Duration { return up })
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
