package caseload

import (
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/care"
)

// TakeDecree puts the holidays of one year, which the officers have published, in place of the national holidays
// and the joint leave that the calendar has for it. The balai's own closed days stay.
func (cs *Cases) TakeDecree(tx casework.Tx, days []care.Holiday) error {
	was, err := CalendarOf(tx)
	if err != nil {
		return err
	}
	year := days[0].Day[:len("2006")]
	now := was
	now.Holidays = append(slices.DeleteFunc(slices.Clone(was.Holidays), func(h care.Holiday) bool {
		decreed := slices.ContainsFunc(days, func(d care.Holiday) bool { return d.Day == h.Day })
		return decreed || h.Day[:len(year)] == year && slices.Contains(care.DecreedKinds, h.Kind)
	}), days...)
	now.Version++
	return cs.putCalendar(tx, was, now.Sorted())
}
