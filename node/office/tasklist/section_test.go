package tasklist_test

import (
	"testing"
	"time"

	"serasi/node/care/outreach"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/todo"
)

func TestWhatIsDueWithinADayStandsUnderToday(t *testing.T) {
	for left, want := range map[time.Duration]string{23 * time.Hour: todo.SectionToday, 25 * time.Hour: todo.SectionSoon} {
		b := newBalai(t)
		b.put(table.Trips, "", "trip", outreach.Trip{By: user(domain.Worker), Waiting: 1, Since: now.AddDate(0, 0, -7).Add(left)})
		if got := b.day(domain.Worker).Sections[0].Name; got != want {
			t.Errorf("with %v left: %s, want %s", left, got, want)
		}
	}
}
