package care_test

import (
	"slices"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

func TestTheExpectedHolidaysComeCloseToADecree(t *testing.T) {
	var none care.Calendar
	for _, decreed := range care.DefaultCalendar().Holidays {
		near := func(d domain.Day) bool { _, free := none.Holiday(d); return free }
		if decreed.Kind == "libur nasional" && !slices.ContainsFunc([]domain.Day{decreed.Day, decreed.Day.Plus(1)}, near) {
			t.Errorf("%+v was not expected: %v", decreed, none.Expected(2026))
		}
	}
	for year := 2026; year < 2100; year++ {
		c := care.DefaultCalendar()
		if c.Holidays = none.Expected(year); len(c.Holidays) < 11 || len(c.Holidays) > 21 || len(c.Check()) > 0 {
			t.Errorf("%d has %v: %v", year, c.Holidays, c.Check())
		}
	}
}

func TestADecreeReplacesWhatWasExpected(t *testing.T) {
	was := care.DefaultCalendar()
	c := care.DefaultCalendar()
	c.Holidays = append(c.Holidays, care.Holiday{Day: "2027-03-15", Name: "Hari raya", Kind: "libur nasional"})
	if was.Works("2027-03-10") || !c.Works("2027-03-10") || len(c.Expected(2027))+len(c.Expected(2026)) > 0 || len(c.Expected(2028)) == 0 {
		t.Errorf("expected are %v", c.Expected(2027))
	}
	if got := c.ClosedSince(was, "2026-12-26"); !slices.Equal(got, []domain.Day{"2027-03-15"}) || c.ClosedSince(was, "2027-03-16") != nil {
		t.Errorf("closed anew: %v", got)
	}
}

func TestAnExpectedHolidayClosesOnceWhenItIsEntered(t *testing.T) {
	const idulfitri = domain.Day("2027-03-10")
	for _, kind := range care.HolidayKinds {
		was, c := care.DefaultCalendar(), care.DefaultCalendar()
		c.Holidays = append(c.Holidays, care.Holiday{Day: idulfitri, Name: "Idulfitri", Kind: kind})
		if got := c.ClosedSince(was, "2026-12-26"); was.Works(idulfitri) || !slices.Equal(got, []domain.Day{idulfitri}) {
			t.Errorf("%s: closed anew: %v", kind, got)
		}
		if again := slices.Concat(c.ClosedSince(c, "2026-12-26"), was.ClosedSince(was, "2026-12-26")); len(again) > 0 {
			t.Errorf("%s: an unchanged calendar closes %v", kind, again)
		}
	}
}
