package careui

import (
	"strconv"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/web/ui"
)

// The units in which the form asks how often a medicine is due.
const (
	unitDay   = "day"
	unitWeek  = "week"
	unitMonth = "month"
)

// readInterval leaves p alone if the form has no such fields, so that a change keeps its interval.
func readInterval(f *ui.Form, p *care.Prescription) error {
	if !f.Values.Has("every") {
		return nil
	}
	n, err := strconv.ParseUint(f.Trim("every"), 10, 16)
	var faults domain.Checker
	if err != nil || n == 0 {
		faults.Addf("every", "must be 1 or more")
	}
	faults.OneOf("unit", f.Value("unit"), unitDay, unitWeek, unitMonth)
	switch f.Value("unit") {
	case unitDay:
		p.EveryDays = int(n)
	case unitWeek:
		p.EveryDays = 7 * int(n)
	case unitMonth:
		p.EveryMonths = int(n)
	}
	if p.EveryDays > care.MaxEveryDays || p.EveryMonths > care.MaxEveryMonths {
		faults.Addf("every", "must not be longer than a year")
	}
	return domain.JoinFieldErrors(faults...)
}

func fillInterval(f *ui.Form, p care.Prescription) {
	n, unit := max(p.EveryDays, 1), unitDay
	if p.EveryMonths > 0 {
		n, unit = p.EveryMonths, unitMonth
	} else if n%7 == 0 {
		n, unit = n/7, unitWeek
	}
	f.Set("every", strconv.Itoa(n))
	f.Set("unit", unit)
}
