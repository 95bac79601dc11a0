package domain_test

import (
	"testing"
	"time"

	"serasi/node/domain"
)

func TestDays(t *testing.T) {
	for _, row := range []struct {
		name      string
		got, want domain.Day
	}{
		{"the next day of a leap year", domain.Day("2028-02-28").Plus(1), "2028-02-29"},
		{"over the new year", domain.Day("2026-12-31").Plus(1), "2027-01-01"},
		{"three months on", domain.Day("2026-08-17").Months(3), "2026-11-17"},
		{"six months on, of a longer month", domain.Day("2026-08-31").Months(6), "2027-02-28"},
		{"no day stays none", domain.Day("").Plus(3), ""},
		{"nonsense is no day", domain.Day("2026-13-01").Months(1), ""},
	} {
		if row.got != row.want {
			t.Errorf("%s: %q, want %q", row.name, row.got, row.want)
		}
	}
	if n := domain.Day("2026-03-01").Until("2026-04-01"); n != 31 {
		t.Errorf("March has %d days", n)
	}
}

func TestElapsed(t *testing.T) {
	now := time.Date(2026, 12, 31, 23, 50, 0, 0, time.UTC)
	for then, long := range map[time.Duration]bool{-time.Hour: false, 0: false, time.Second: false, 7 * time.Hour: true} {
		if got := domain.Elapsed(now, now.Add(then)); (got > 24*time.Hour) != long || !long && got != max(0, -then) {
			t.Errorf("noted at %v: %v ago", then, got)
		}
		if got := domain.Since(now, now.Add(then)); got != max(0, -then) {
			t.Errorf("noted at %v: %v old", then, got)
		}
	}
}
