package waits_test

import (
	"testing"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/caseworktest"
	"serasi/node/waits"
)

// The calendar may change while the index reads all cases by the old one.
func TestStaleDuringAReadIsNotLost(t *testing.T) {
	var index *waits.Index
	reads := 0
	index = waits.New(waits.Config{
		Guard: casework.Guard{Store: &caseworktest.Store{}},
		Clock: func() time.Time { return now },
		Zone:  time.UTC,
		Dues:  func(casework.Tx) (func(casework.Case) ([]care.Due, error), error) { return nil, nil },
		Shares: func(func(casework.Tx, func(string) bool) error) error {
			if reads++; reads == 1 {
				index.Stale()
			}
			return nil
		},
	})
	for range 3 {
		if err := index.Refresh(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	if reads != 2 {
		t.Errorf("all cases were read %d times, want 2", reads)
	}
}
