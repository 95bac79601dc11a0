package tasklist_test

import (
	"context"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/office/tasklist"
)

// The calendar may change while the index reads all cases by the old one.
func TestStaleDuringAReadIsNotLost(t *testing.T) {
	var index *tasklist.Index
	reads := 0
	index = tasklist.New(tasklist.Config{
		Guard: domain.Guard{Store: &domaintest.Store{}},
		Clock: func() time.Time { return now },
		Zone:  time.UTC,
		Dues:  func(domain.Tx, care.Calendar) func(domain.Case) ([]care.Due, error) { return nil },
		Shares: func(func(domain.Tx, func(string) bool) error) error {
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

func TestWhoeverLeavesMakesNobodyReadAllAgain(t *testing.T) {
	reads, leave := 0, func() {}
	index := tasklist.New(tasklist.Config{
		Guard: domain.Guard{Store: &domaintest.Store{}},
		Clock: func() time.Time { return now },
		Zone:  time.UTC,
		Dues: func(domain.Tx, care.Calendar) func(domain.Case) ([]care.Due, error) {
			leave()
			return nil
		},
		Shares: func(func(domain.Tx, func(string) bool) error) error {
			reads++
			return nil
		},
	})
	for _, when := range []string{"never", "during the read", "before it", "never"} {
		ctx, cancel := context.WithCancel(t.Context())
		if leave = cancel; when == "never" {
			leave = func() {}
		} else if when == "before it" {
			cancel()
		}
		index.Changed("c1")
		index.Wrote(table.Reports, domain.NodeOwner, "2026-01") // nor does whoever signs a monthly report
		if err := index.Refresh(ctx); (err != nil) != (when == "before it") {
			t.Errorf("the caller leaves %s: %v", when, err)
		}
		cancel()
	}
	if reads != 1 {
		t.Errorf("all cases were read %d times, want 1", reads)
	}
}
