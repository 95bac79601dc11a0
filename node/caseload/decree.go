package caseload

import (
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/care"
)

// TakeDecree puts the holidays of one year, which the officers have published, in place of the national holidays
// and the joint leave that the calendar has for it. The balai's own closed days stay.
func (cs *Cases) TakeDecree(tx casework.Tx, days []care.Holiday) error {
	return cs.replaceDecree(tx, days[0].Day[:len("2006")], days)
}

// DropDecree puts the program's own holidays of a year, if it has any, in place of the published ones.
func (cs *Cases) DropDecree(tx casework.Tx, year string) error {
	builtIn := slices.DeleteFunc(care.DefaultCalendar().Holidays, func(h care.Holiday) bool { return string(h.Day[:len(year)]) != year })
	return cs.replaceDecree(tx, casework.Day(year), builtIn)
}

func (cs *Cases) replaceDecree(tx casework.Tx, year casework.Day, days []care.Holiday) error {
	was, err := CalendarOf(tx)
	if err != nil {
		return err
	}
	now := was
	now.Holidays = append(slices.DeleteFunc(slices.Clone(was.Holidays), func(h care.Holiday) bool {
		decreed := slices.ContainsFunc(days, func(d care.Holiday) bool { return d.Day == h.Day })
		return decreed || h.Day[:len(year)] == year && slices.Contains(care.DecreedKinds, h.Kind)
	}), days...)
	now.Version++
	return cs.putCalendar(tx, was, now.Sorted())
}
