package waits_test

import (
	"testing"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/outreach"
	"serasi/node/waits"
)

func TestWhatIsDueWithinADayStandsUnderToday(t *testing.T) {
	for left, want := range map[time.Duration]string{23 * time.Hour: waits.SectionToday, 25 * time.Hour: waits.SectionSoon} {
		b := newBalai(t)
		b.put(table.Trips, "", "trip", outreach.Trip{By: user(casework.Worker), Waiting: 1, Since: now.AddDate(0, 0, -7).Add(left)})
		if got := b.day(casework.Worker).Sections[0].Name; got != want {
			t.Errorf("with %v left: %s, want %s", left, got, want)
		}
	}
}
