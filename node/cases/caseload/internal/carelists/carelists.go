// Package carelists stores a balai's calendar and its catalogue of services, including what the federation officers publish.
package carelists

import (
	"fmt"
	"slices"

	"serasi/node/cases/caseload/casenumbers"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/feature"
)

// Lists changes the calendar and the catalogue. The caller has checked the right to do so.
type Lists struct {
	Facts *feature.Facts
}

// calendarRow is where the balai's calendar lies in Settings.
var calendarRow = stored.Setting[care.Calendar]{ID: "calendar"}

// CalendarOf returns the calendar of this balai, or the one each begins with.
// It says nothing of any case, so features may ask freely.
func CalendarOf(tx domain.Tx) (care.Calendar, error) {
	var c care.Calendar
	found, err := calendarRow.Get(tx, &c)
	if err != nil {
		return c, fmt.Errorf("read the calendar: %w", err)
	}
	if !found {
		return firstCalendar(tx)
	}
	return c, nil
}

// firstCalendar is the calendar of a balai that has never saved one. Releases up to 0.5 reviewed every plan
// after 30 days, and a balai that has worked by that rule keeps it.
func firstCalendar(tx domain.Tx) (care.Calendar, error) {
	c := care.DefaultCalendar().Sorted()
	quarterly, err := casenumbers.BeganWithQuarterlyReviews(tx)
	if !quarterly {
		c.Deadlines.Review, c.Deadlines.ReviewIntensive = 30, 0
	}
	return c, err
}

// PutCalendar replaces the calendar, and tells all features.
func (l Lists) PutCalendar(tx domain.Tx, was, now care.Calendar) error {
	if err := calendarRow.Put(tx, now); err != nil {
		return err
	}
	return feature.Raise(l.Facts, tx, feature.ChangedCalendar{Was: was, Now: now})
}

// TakeDecree puts the holidays of one year, which the officers have published, in place of the national holidays
// and the joint leave that the calendar has for it. The balai's own closed days stay.
func (l Lists) TakeDecree(tx domain.Tx, days []care.Holiday) error {
	return l.replaceDecree(tx, days[0].Day[:len("2006")], days)
}

// DropDecree puts the program's own holidays of a year, if it has any, in place of the published ones.
func (l Lists) DropDecree(tx domain.Tx, year string) error {
	builtIn := slices.DeleteFunc(care.DefaultCalendar().Holidays, func(h care.Holiday) bool { return string(h.Day[:len(year)]) != year })
	return l.replaceDecree(tx, domain.Day(year), builtIn)
}

func (l Lists) replaceDecree(tx domain.Tx, year domain.Day, days []care.Holiday) error {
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
	return l.PutCalendar(tx, was, now.Sorted())
}

// catalogueRow is the row of Settings with the services that the officers published. The name is stored.
var catalogueRow = stored.Setting[[]care.CatalogueLine]{ID: "published services"}

// TakeCatalogue puts the services that the officers have published in place of those that were proposed before.
// Plans and services keep their words.
func (Lists) TakeCatalogue(tx domain.Tx, lines []care.CatalogueLine) error {
	return catalogueRow.Put(tx, lines)
}

// DropCatalogue returns to the program's own list of services.
func (Lists) DropCatalogue(tx domain.Tx) error {
	return catalogueRow.Delete(tx)
}

// CatalogueOn returns the services that are proposed on a day to whoever writes a plan.
func CatalogueOn(tx domain.Tx, day domain.Day) (lines []care.CatalogueLine, _ error) {
	if published, err := catalogueRow.Get(tx, &lines); err != nil || !published {
		return care.Catalogue(), err
	}
	return slices.DeleteFunc(lines, func(l care.CatalogueLine) bool { return day < l.From || l.Until != "" && l.Until < day }), nil
}
