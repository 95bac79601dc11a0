package web

import (
	"context"
	"slices"
	"time"

	"github.com/a-h/templ"

	"serasi/node/casework"
	"serasi/node/casework/listing"
	"serasi/node/web/ui"
)

// A Section is the pages of one room, which live in a package of their own; package trips is the model.
// This file is all that they get of the site, so they reach no other room.
type Section struct {
	adds []func(*Site)
}

// Page adds a page for people who are signed in. The pattern is one of http.ServeMux with a
// method; Route says what the rest is.
func (c *Section) Page(pattern string, p func(Visit) error, calls string, right casework.Action, or ...casework.Action) {
	if right == noRight {
		panic("the page " + pattern + " of a room names no right")
	}
	serve := func(v *visit) error {
		return p(Visit{Ctx: v.ctx, By: v.by, Lang: v.display.Lang, Balai: v.cfg.Balai, v: v})
	}
	c.adds = append(c.adds, func(s *Site) { s.page(pattern, serve, calls, right, or...) })
}

// A Visit is one request for a page of a Section. An error that its handler returns becomes an error page.
type Visit struct {
	Ctx   context.Context
	By    casework.Actor
	Lang  casework.Language
	Balai casework.BalaiCode // this one

	v *visit
}

// May reports whether the visitor may ever do act. It is no permission: the use case decides.
func (v Visit) May(act casework.Action) bool { return v.v.may(act) }

// Part is a part of the address: {name} of the pattern.
func (v Visit) Part(name string) string { return v.v.part(name) }

// Query is a field of the address.
func (v Visit) Query(name string) string { return v.v.query(name) }

// Form is what was sent, or an empty form. It keeps no draft.
func (v Visit) Form() *ui.Form { return v.v.plain() }

// Version is that of the row from which the form that was sent was made.
func (v Visit) Version() uint64 { return v.v.version() }

// Show writes a page in the frame of the site.
func (v Visit) Show(p ui.PageProps, body templ.Component) error { return v.v.show(p, body) }

// ShowFaults shows a form again if err is about what was typed, and otherwise returns err.
func (v Visit) ShowFaults(f *ui.Form, err error, show func(*ui.Form) error) error {
	return v.v.showFaults(f, err, show)
}

// Finish ends the handler of a form: with ShowFaults after an error, and else with Done.
func (v Visit) Finish(f *ui.Form, err error, show func(*ui.Form) error, path, told string) error {
	return v.v.finish(f, err, show, path, told)
}

// Done leads on to a page, which tells once what was done.
func (v Visit) Done(path, told string) error { return v.v.done(nil, path, told) }

// Paging says which page of a list is asked for.
func (v Visit) Paging() (cursor string, limit int) { return v.v.query("dari"), perPage }

// Pager links to the first page of the list and to the next.
func (v Visit) Pager(next string) templ.Component { return v.v.pager(next) }

// FilterChip leads to the first page of the list with one filter changed. An empty value clears it.
func (v Visit) FilterChip(name, value, label string) ui.NavItem {
	return v.v.filterChip(name, value, label)
}

// TakeAwayLink leads to the list as a file, with the same filters.
func (v Visit) TakeAwayLink() templ.Component { return v.v.takeAwayLink() }

// WantsTable reports whether the visitor followed TakeAwayLink.
func (v Visit) WantsTable() bool { return v.v.wantsTable() }

// TakeAway sends a whole list as CSV, or returns err.
func (v Visit) TakeAway(t listing.Table, err error) error { return v.v.takeAway(t, err) }

// T is a text of the catalogue in the visitor's language.
func (v Visit) T(id string, pairs ...any) string { return v.v.t(id, pairs...) }

// Options are codes to choose from, with their words from a list of the catalogue.
func (v Visit) Options(list string, codes ...string) []ui.Option { return v.v.options(list, codes...) }

// CategoryOptions are the categories of PPKS, of which none need be chosen.
func (v Visit) CategoryOptions() []ui.Option { return v.v.withEmpty(v.v.ppksOptions()) }

// ColleagueOptions are the colleagues who may ever do act, and those who are chosen already.
func (v Visit) ColleagueOptions(act casework.Action, chosen []casework.UserID) ([]ui.Option, error) {
	all, err := v.v.cfg.People.Colleagues(v.Ctx, v.By)
	all = slices.DeleteFunc(all, func(c casework.Colleague) bool {
		return !slices.Contains(chosen, c.ID) && !v.v.cfg.Allowed(casework.Actor{User: c.ID, Roles: c.Roles}, act)
	})
	return peopleOptions(all, "")[1:], err
}

// ColleagueNames are the names of the accounts here.
func (v Visit) ColleagueNames() map[casework.UserID]string {
	names, _ := v.v.people()
	return names
}

// BalaiName is a balai by its name, if it is one of the Sentra, and else its code.
func (v Visit) BalaiName(code casework.BalaiCode) string { return balaiWords(code) }

// Today is the day at the balai.
func (v Visit) Today() casework.Day { return v.v.thisDay() }

// Now is the time at the balai.
func (v Visit) Now() time.Time { return v.v.now() }

// DayOf is the day of a moment at the balai.
func (v Visit) DayOf(t time.Time) casework.Day { return v.v.dayOf(t) }

// Day writes a day of the calendar.
func (v Visit) Day(d casework.Day) string { return v.v.day(d) }

// NearMoment writes the time of a moment today, and else its day.
func (v Visit) NearMoment(t time.Time) string { return v.v.nearMoment(t) }

// AgeAndSex writes what a card says of them.
func (v Visit) AgeAndSex(c casework.Card) string { return v.v.ageAndSex(c) }

// BalaiWords is a balai by its name and its code.
func BalaiWords(code casework.BalaiCode) string { return balaiWords(code) }

// SpokenBalai is a balai as colleagues call it.
func SpokenBalai(code casework.BalaiCode) string { return spokenBalai(code) }
