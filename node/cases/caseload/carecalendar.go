package caseload

import (
	"cmp"
	"context"
	"slices"
	"time"

	"serasi/node/cases/caseload/internal/carelists"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// CalendarOf returns the calendar of this balai, or the one each begins with.
// It says nothing of any case, so features may ask freely.
func CalendarOf(tx domain.Tx) (care.Calendar, error) { return carelists.CalendarOf(tx) }

// AnswerIn returns how long another balai has to answer an offer made now with urgency u, unless
// the letter sets a term.
func (cs *Cases) AnswerIn(tx domain.Tx, u domain.Urgency) (time.Duration, error) {
	c, err := CalendarOf(tx)
	return c.AnswerIn(u, cs.cfg.Today()), err
}

// Calendar returns the calendar of this balai for whoever works here.
func (k *Care) Calendar(_ context.Context, by domain.Actor) (care.Calendar, error) {
	c, err := setting(k.cs, by, CalendarOf)
	return stored.ZeroOnError(k.withExpected(c), err)
}

// withExpected adds the holidays that are expected this year, and in the next once its decree is due.
func (k *Care) withExpected(c care.Calendar) care.Calendar {
	year := k.cs.cfg.Now().Year()
	if c.ExpectedHolidays = c.Expected(year); k.cs.cfg.Now().Month() >= care.DecreeDueFrom {
		c.ExpectedHolidays = append(c.ExpectedHolidays, c.Expected(year+1)...)
	}
	return c
}

// setting reads what says nothing of a person, for anybody who works here. It leaves no line.
func setting[T any](cs *Cases, by domain.Actor, read func(domain.Tx) (T, error)) (v T, err error) {
	err = cs.cfg.ViewImpersonal(func(tx domain.Tx) (err error) {
		if err = cs.authorizer.Check(tx, by, domain.ReadStatus, nil); err == nil {
			v, err = read(tx)
		}
		return err
	})
	return v, err
}

// SetCalendar replaces the calendar that the caller saw at version. It needs
// the right to set up the balai. The error is Invalid, Stale or Forbidden.
func (k *Care) SetCalendar(ctx context.Context, by domain.Actor, version uint64, c care.Calendar) (care.Calendar, error) {
	if err := domain.JoinFieldErrors(c.Check()...); err != nil {
		return care.Calendar{}, err
	}
	c = care.Calendar{Holidays: c.Holidays, Deadlines: c.Deadlines}.Sorted()
	err := k.cs.cfg.Write(ctx, by, domain.SetUp, ofCalendar, func(tx *domain.GuardedTx) error {
		was, err := CalendarOf(tx)
		if err != nil {
			return err
		}
		if was.Version != version {
			return domain.Stale(was, c)
		}
		c.Version = version + 1
		if c.Deadlines.ReviewIntensive == 0 { // older clients do not know it
			c.Deadlines.ReviewIntensive = was.Deadlines.ReviewIntensive
		}
		return k.cs.CareLists().PutCalendar(tx, was, c)
	})
	return stored.ZeroOnError(k.withExpected(c), err)
}

// tellOfClosedDays tells those whose task has a time on a day that is closed now, and the lead of its case.
func (cs *Cases) tellOfClosedDays(tx domain.Tx, changed feature.ChangedCalendar) error {
	days := changed.Now.ClosedSince(changed.Was, cs.cfg.Today())
	if days == nil {
		return nil
	}
	met, err := care.TasksTable.Where(tx, func(r care.Record[care.Task]) bool {
		return r.Data.Done.IsZero() && r.Data.At != "" && slices.Contains(days, r.Data.Due)
	})
	if err != nil {
		return err
	}
	var list []appointment
	for _, r := range met {
		c, err := domain.CaseOf(tx, r.Case)
		if err != nil {
			return err
		}
		if tasksOpen(c) == nil {
			list = append(list, appointment{c, r.Data.Due, slices.Compact([]domain.UserID{cmp.Or(r.Data.For, c.Lead), c.Lead})})
		}
	}
	return tellOfAppointments(tx, cs.now(), list)
}

// An appointment is a task with a time, and the staff who must know if its day is closed.
type appointment struct {
	of    domain.Case
	day   domain.Day
	staff []domain.UserID
}

// mostNoticesOfADay is how many appointments of one closed day get a notice each. More get one for the whole day.
const mostNoticesOfADay = 3

func tellOfAppointments(tx domain.Tx, now time.Time, list []appointment) error {
	type userDay struct {
		user domain.UserID
		day  domain.Day
	}
	counts := map[userDay]int{}
	for _, a := range list {
		for _, user := range a.staff {
			counts[userDay{user, a.day}]++
		}
	}
	for _, a := range list {
		told := map[access.Notice][]domain.UserID{}
		for _, user := range a.staff {
			n := access.Notice{Case: a.of.ID, Number: a.of.Number, Day: a.day, About: "/kasus/" + string(a.of.ID) + "/tugas"}
			if counts[userDay{user, a.day}] > mostNoticesOfADay {
				n = access.Notice{Day: a.day, About: "/tugas"}
			}
			told[n] = append(told[n], user)
		}
		for n, users := range told {
			if err := access.TellOfClosedDay(tx, now, n, users); err != nil {
				return err
			}
		}
	}
	return nil
}
