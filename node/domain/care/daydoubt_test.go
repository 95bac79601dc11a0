package care_test

import (
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

func TestUnlikelyDays(t *testing.T) {
	now := time.Date(2027, 1, 5, 9, 0, 0, 0, time.UTC)
	c := domain.Case{Opened: now.AddDate(-3, 0, 0), Died: "2027-01-03"}
	for day, want := range map[domain.Day]string{
		"2024-01-04": "before intake", "2026-01-02": "long ago", "2027-01-04": "after death", "2027-01-03": "", "2026-06-01": "", "": "",
	} {
		if got := append(care.DayDoubts(c, day, now), domain.Warning{})[0].Code; got != want {
			t.Errorf("%s: %q, want %q", day, got, want)
		}
	}
}
