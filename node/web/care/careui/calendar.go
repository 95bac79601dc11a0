package careui

import (
	"serasi/node/domain/care"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/ui"
)

// askBeforeClosingDays shows who is booked on the days that a calendar closes, unless the reader has seen just these.
func (v *pageRequest) askBeforeClosingDays(f *ui.Form, next care.Calendar) (asked bool, err error) {
	was, err := v.Care.Calendar(v.Ctx, v.By)
	if err != nil || was.Version != v.Version() {
		return false, err
	}
	booked, err := v.Tasks.BookedIfClosed(v.Ctx, v.By, was, next)
	if err != nil {
		return false, err
	}
	return careparts.AskAboutBooked(v.PageRequest, f, booked, "/kalender")
}

func (v *pageRequest) calendarState() (ui.Setting, error) {
	c, err := v.Care.Calendar(v.Ctx, v.By)
	if year := c.Missing(v.Today()); year != 0 {
		return ui.Setting{State: v.T("settings.calendar.missing", "year", year), Kind: ui.Bad}, err
	}
	return ui.Setting{State: v.T("settings.calendar.known")}, err
}
