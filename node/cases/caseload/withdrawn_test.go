package caseload_test

import (
	"slices"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/forms"
)

func TestOnlyACaseThatFilledItInKeepsAWithdrawnForm(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	withdraw := func(ref forms.Ref) {
		ok(t, d.store.Update(ctx, func(tx domain.Tx) error { return forms.Withdraw(tx, ref) }))
	}
	publish(t, d, "F2", 1, "2020-01-01", "")
	publish(t, d, "F2", 2, "2020-01-01", "")
	filledIn, untouched := opened(t, d), opened(t, d)
	gets(t, d, filledIn, "F2/2@NASIONAL")
	withdraw("F2/2@NASIONAL")
	gets(t, d, filledIn, "F2/2@NASIONAL")
	gets(t, d, untouched, "F2/1@NASIONAL")
	withdraw("F2/1@NASIONAL")
	gets(t, d, opened(t, d), "F2/1")
}

func TestWithdrawnHolidaysGiveWayToThoseOfTheProgram(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	ok(t, d.store.Update(ctx, func(tx domain.Tx) error {
		for _, year := range []string{"2026", "2040"} {
			wrong := []care.Holiday{{Day: domain.Day(year + "-07-07"), Name: "Salah", Kind: "libur nasional"}}
			ok(t, d.CareLists().TakeDecree(tx, wrong))
			ok(t, d.CareLists().DropDecree(tx, year))
		}
		calendar, err := caseload.CalendarOf(tx)
		if !slices.Equal(calendar.Holidays, care.DefaultCalendar().Sorted().Holidays) {
			t.Errorf("%v", calendar.Holidays)
		}
		return err
	}))
}
