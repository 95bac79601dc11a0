package care

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/refdata"
)

// HolidayKinds are the days on which nobody works beside the weekend.
var HolidayKinds = []string{national, jointLeave, "libur balai"}

// DecreedKinds are those of them that the ministers decree for the whole country.
var DecreedKinds = []string{national, jointLeave}

const national, jointLeave = "libur nasional", "cuti bersama"

// maxHolidays is how many a calendar may hold: more than fifty years of them.
const maxHolidays = 2000

// A Holiday is a day on which a balai does not work.
type Holiday struct {
	Day  domain.Day `json:"day"`
	Name string     `json:"name"`
	Kind string     `json:"kind"`
}

// Deadlines are the times the work should keep to. Stages and answers are in
// working days of the balai's calendar. They are assumptions of practice, so
// each balai sets its own.
type Deadlines struct {
	Access     int `json:"access"`     // working days in stage 1, not urgent
	Agreement  int `json:"agreement"`  // stage 2
	Assessment int `json:"assessment"` // stage 3
	Planning   int `json:"planning"`   // stage 4
	Review     int `json:"review"`     // days from one review of a plan to the next
	Consent    int `json:"consent"`    // working days until a consent that follows must be there

	ReviewIntensive int `json:"reviewIntensive,omitempty" doc:"Days between reviews for residents and people at risk. Left out: unchanged"`
}

// A Calendar is when a balai works and how fast. It belongs to the balai and
// is kept by it; the list of holidays is decided anew each year. The days that never
// move are holidays whether or not the list names them, and so are those that are Expected.
type Calendar struct {
	Holidays  []Holiday `json:"holidays"`
	Deadlines Deadlines `json:"deadlines"`
	Version   uint64    `json:"version"`

	// These are never stored.
	ExpectedHolidays []Holiday `json:"expected,omitempty" doc:"They count as holidays until the decree of their year is entered"`
	Booked           []Booking `json:"booked,omitempty" doc:"After a change: who was expected on the days that it closed. They or their workers are told"`
}

// A Booking is somebody who is expected on a day, as one reader may know it.
type Booking struct {
	Kind   string     `json:"kind" doc:"request, task, fitting or course"`
	Day    domain.Day `json:"day"`
	Time   string     `json:"time,omitempty" doc:"Such as 09:00"`
	Name   string     `json:"name,omitempty" doc:"Of the person or the course"`
	Number string     `json:"number,omitempty" doc:"Of the request or the case"`
	Path   string     `json:"path,omitempty" doc:"Its page; absent if you may know only that somebody is expected"`
}

// DefaultCalendar is what a balai starts with: the national holidays and joint
// leave of 2026, and the typical times of the stages.
func DefaultCalendar() Calendar {
	return Calendar{
		Holidays:  slices.Clone(holidays()),
		Deadlines: Deadlines{Access: 1, Agreement: 3, Assessment: 14, Planning: 7, Review: 90, ReviewIntensive: 30, Consent: 3},
	}
}

// yearly are the holidays that fall on the same date every year, by month and
// day. All others move and are known from the yearly decree only.
var yearly = map[string]string{
	"01-01": "Tahun Baru Masehi", "05-01": "Hari Buruh Internasional", "06-01": "Hari Lahir Pancasila",
	"08-17": "Proklamasi Kemerdekaan", "12-25": "Kelahiran Yesus Kristus",
}

// yearlyOn returns the holiday that falls on d in every year, if there is one.
func yearlyOn(d domain.Day) (Holiday, bool) {
	if !d.Valid() {
		return Holiday{}, false
	}
	name, there := yearly[string(d[len("2006-"):])]
	if !there {
		return Holiday{}, false
	}
	return Holiday{Day: d, Name: name, Kind: national}, true
}

var holidays = refdata.Of("holidays", func(r refdata.Row) Holiday {
	return Holiday{Day: domain.Day(r["day"]), Name: r["name"], Kind: r["kind"]}
})

// Check returns what is wrong with c, except for what the node sets.
func (c Calendar) Check() []domain.FieldError {
	var f domain.Checker
	if n := len(c.Holidays); n > maxHolidays {
		f.Addf("holidays", "has %d entries; at most %d are possible", n, maxHolidays)
		return f
	}
	seen := map[domain.Day]bool{}
	for i, h := range c.Holidays {
		at := domain.IndexedFieldName("holidays", i)
		f.NeedDay(at+".day", h.Day)
		f.Need(at+".name", h.Name, domain.MaxValue)
		f.OneOf(at+".kind", h.Kind, HolidayKinds...)
		if seen[h.Day] {
			f.Addf(at+".day", "is there twice")
		}
		seen[h.Day] = true
	}
	d := c.Deadlines
	for _, part := range []struct {
		field string
		days  int
	}{
		{"access", d.Access}, {"agreement", d.Agreement}, {"assessment", d.Assessment}, {"planning", d.Planning}, {"review", d.Review}, {"consent", d.Consent},
	} {
		if part.days < 1 || part.days > 365 {
			f.Addf("deadlines."+part.field, "must be 1 to 365 days")
		}
	}
	if d.ReviewIntensive < 0 || d.ReviewIntensive > 365 {
		f.Addf("deadlines.reviewIntensive", "must be 1 to 365 days")
	}
	return f
}

// Sorted returns c with its holidays in order.
func (c Calendar) Sorted() Calendar {
	c.Holidays = slices.Clone(c.Holidays)
	slices.SortFunc(c.Holidays, func(a, b Holiday) int { return strings.Compare(string(a.Day), string(b.Day)) })
	return c
}

// Holiday returns the holiday on d, if it is one.
func (c Calendar) Holiday(d domain.Day) (Holiday, bool) {
	if h, there := c.CertainHoliday(d); there {
		return h, true
	}
	return domain.First(c.expected(d.In(time.UTC).Year()), func(h Holiday) bool { return h.Day == d })
}

// CertainHoliday is Holiday without those that are only expected.
func (c Calendar) CertainHoliday(d domain.Day) (Holiday, bool) {
	if h, there := domain.First(c.Holidays, func(h Holiday) bool { return h.Day == d }); there {
		return h, true
	}
	return yearlyOn(d)
}

// bookedAhead is how many days ahead anybody is taken to be booked.
const bookedAhead = 2 * 366

// ClosedSince returns the days from today on that are holidays in c, and were none in was. A day that was only
// expected counts too once it is entered, because staff and programs may have booked it in the meantime.
func (c Calendar) ClosedSince(was Calendar, today domain.Day) (days []domain.Day) {
	for i := range bookedAhead {
		day := today.Plus(i)
		_, isClosed := c.Holiday(day)
		_, wasClosed := was.Holiday(day)
		_, isCertain := c.CertainHoliday(day)
		_, wasCertain := was.CertainHoliday(day)
		if isClosed && !wasClosed || isCertain && !wasCertain {
			days = append(days, day)
		}
	}
	return days
}

// Works reports whether d is a working day.
func (c Calendar) Works(d domain.Day) bool {
	switch d.In(time.UTC).Weekday() {
	case time.Saturday, time.Sunday:
		return false
	}
	_, free := c.Holiday(d)
	return !free
}

// After returns the nth working day after d. With n = 0 it is d itself, or the
// next working day if d is none.
func (c Calendar) After(d domain.Day, n int) domain.Day {
	if !d.Valid() {
		return ""
	}
	for !c.Works(d) {
		d = d.Plus(1)
	}
	for ; n > 0; n-- {
		for d = d.Plus(1); !c.Works(d); d = d.Plus(1) {
		}
	}
	return d
}

// Between returns how many working days lie after from up to and with until.
func (c Calendar) Between(from, until domain.Day) int {
	n := 0
	for d := from.Plus(1); d.Valid() && d <= until; d = d.Plus(1) {
		if c.Works(d) {
			n++
		}
	}
	return n
}

// Knows reports whether the list of a year is entered: whether c holds a
// national holiday of it that moves. A balai may have noted its own anniversary,
// or New Year, long before the decree is out.
func (c Calendar) Knows(year int) bool {
	prefix := strconv.Itoa(year) + "-"
	return slices.ContainsFunc(c.Holidays, func(h Holiday) bool {
		monthAndDay, ofYear := strings.CutPrefix(string(h.Day), prefix)
		return ofYear && h.Kind == national && yearly[monthAndDay] == ""
	})
}

// answerDays are the working days for answering an offer that is not urgent: as many as an
// ordinary week has.
const answerDays = 5

// AnswerIn returns how long another balai has to answer an offer made on the day today, unless the
// letter says otherwise. Urgent cases do not wait for anybody's holidays. Any other offer stays
// open over public holidays until people have been back at work, or it would end before somebody
// could read it. This node does not know the other balai's calendar and uses its own.
func (c Calendar) AnswerIn(u domain.Urgency, today domain.Day) time.Duration {
	term := u.Term()
	if term < domain.NotUrgent.Term() {
		return term
	}
	for term < domain.MaxTerm && c.Between(today, today.Plus(int(term/oneDay))) < answerDays {
		term += oneDay
	}
	return term
}

const oneDay = 24 * time.Hour

// DecreeDueFrom is the month from which on the list of the next year is asked for. The
// decree is out by then, and there are two months left to enter it.
const DecreeDueFrom = time.November

// Missing returns the year whose list of holidays somebody should enter on the
// day today: this one, or from November on the next; 0 if none is missing.
func (c Calendar) Missing(today domain.Day) int {
	t := today.In(time.UTC)
	switch {
	case t.IsZero():
		return 0
	case !c.Knows(t.Year()):
		return t.Year()
	case t.Month() >= DecreeDueFrom && !c.Knows(t.Year()+1):
		return t.Year() + 1
	}
	return 0
}

// A CatalogueLine is one service that a balai may give under a component.
type CatalogueLine struct {
	Component string     `json:"component"`
	Name      string     `json:"name"`
	From      domain.Day `json:"from,omitempty" doc:"First day on which it is proposed"`
	Until     domain.Day `json:"until,omitempty" doc:"Last day"`
}

// Catalogue returns the services that come with the program.
func Catalogue() []CatalogueLine { return slices.Clone(catalogue()) }

var catalogue = refdata.Of("services", func(r refdata.Row) CatalogueLine {
	return CatalogueLine{
		Component: r["component"],
		Name:      r["name"],
	}
})
