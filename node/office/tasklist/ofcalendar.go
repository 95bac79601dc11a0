package tasklist

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"time"

	"serasi/node/care/workshop"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/office/publicrequest"
	"serasi/node/platform/access"
)

// DecreeMissing is the kind of the task to enter the holidays of a year. Words holds the year.
const DecreeMissing = "decree"

// OmitDecreeTask keeps the task to enter the holidays off the head's list. Call it before anybody asks the index.
func (x *Index) OmitDecreeTask() { x.omitsDecree = true }

// ofDecree asks the head for the holidays of a year that are only expected so far. Index.mu is held.
func (x *Index) ofDecree(by domain.Actor, now time.Time) []candidate {
	if x.omitsDecree || !slices.Contains(by.Roles, domain.Head) {
		return nil
	}
	year := x.calendar.Missing(domain.DayOf(now.In(x.cfg.Zone)))
	if year == 0 {
		return nil
	}
	e := TaskItem{Kind: DecreeMissing, Words: strconv.Itoa(year), Path: "/kalender"}
	return []candidate{{AssignedTask: AssignedTask{TaskItem: e, For: Assignees{May: domain.SetUp}}}}
}

// The kinds of a care.Booking.
const (
	bookedRequest = "request"
	bookedTask    = "task"
	bookedFitting = "fitting"
	bookedCourse  = "course"
)

// Booked returns who is expected on some days, in the order of their times, for somebody who may close
// those days. It shows of a case what TaskItems shows.
func (x *Index) Booked(ctx context.Context, by domain.Actor, days []domain.Day) (list []care.Booking, err error) {
	var f domain.Checker
	for _, day := range days {
		f.NeedDay("days", day)
	}
	if err := x.Refresh(ctx); err != nil {
		return nil, err
	}
	err = x.cfg.Read(ctx, by, domain.SetUp, "calendar", func(tx *domain.GuardedTx) error {
		ofCases, err1 := x.bookedInCases(tx, by, days)
		askers, err2 := x.bookedAskers(tx, days)
		courses, err3 := stored.Rows[workshop.Course](tx, table.Courses, domain.NodeOwner)
		list = append(ofCases, askers...)
		for _, c := range courses {
			if day := c.ClosedOn(days); day != "" {
				list = append(list, care.Booking{Kind: bookedCourse, Day: day, Name: c.Name, Path: "/kursus/" + string(c.ID)})
			}
		}
		return cmp.Or(domain.JoinFieldErrors(f...), err1, err2, err3)
	})
	if err != nil {
		return nil, err
	}
	slices.SortFunc(list, func(a, b care.Booking) int {
		return cmp.Or(cmp.Compare(a.Day, b.Day), cmp.Compare(a.Time, b.Time), cmp.Compare(a.Path, b.Path))
	})
	return list, nil
}

// BookedIfClosed is Booked for the days that a change of the calendar would close.
func (x *Index) BookedIfClosed(ctx context.Context, by domain.Actor, was, next care.Calendar) ([]care.Booking, error) {
	days := next.ClosedSince(was, domain.DayOf(x.cfg.Clock().In(x.cfg.Zone)))
	if days == nil {
		return nil, nil
	}
	return x.Booked(ctx, by, days)
}

func (x *Index) bookedInCases(tx *domain.GuardedTx, by domain.Actor, days []domain.Day) (list []care.Booking, err error) {
	shown, err := x.shown(tx, by, x.appointmentsOn(days))
	if err != nil {
		return nil, err
	}
	tasks, err := x.withPersons(tx, by, shown)
	for _, e := range tasks {
		b := care.Booking{Kind: bookedTask, Day: domain.DayOf(e.Due), Name: e.Name, Number: e.Number}
		if e.Kind == DeviceAppointment {
			b.Kind = bookedFitting
		}
		if !e.At.IsZero() {
			b.Time = e.At.Format("15:04")
		}
		if !e.Secret {
			b.Path = e.Path
		}
		list = append(list, b)
	}
	return list, err
}

// appointmentsOn returns the fittings, and the tasks that have a time.
func (x *Index) appointmentsOn(days []domain.Day) (list []candidate) {
	x.mu.Lock()
	defer x.mu.Unlock()
	for k := range x.things.all {
		for _, d := range k.duesWhere(func(d care.Due) bool { return d.At != "" && slices.Contains(days, d.Due) }) {
			list = append(list, candidate{AssignedTask: x.task(d), on: k.on(), due: &d})
		}
		if !k.hasTask(DeviceAppointment) {
			continue
		}
		for _, w := range k.allTasks() {
			if w.Kind == DeviceAppointment && slices.Contains(days, domain.DayOf(w.Due)) {
				list = append(list, candidate{AssignedTask: w, on: k.on()})
			}
		}
	}
	return list
}

// bookedAskers reads the cards, because an answered request keeps its appointment and waits for nobody.
func (x *Index) bookedAskers(tx *domain.GuardedTx, days []domain.Day) (list []care.Booking, err error) {
	if tx.May(access.AnswerRequests, nil) != nil {
		return nil, nil
	}
	cards, err := publicrequest.Cards(tx)
	now := x.cfg.Clock().In(x.cfg.Zone).Format("2006-01-02 15:04")
	for _, q := range cards {
		a := q.Appointment
		if !slices.Contains(days, a.Day) || a.Key() <= now {
			continue
		}
		if q.Case != "" {
			if _, reads, err := tx.Listed(domain.ReadCase, q.Case); err != nil {
				return nil, err
			} else if !reads {
				continue
			}
		}
		list = append(list, care.Booking{Kind: bookedRequest, Day: a.Day, Time: a.Time, Number: q.ID.Number(), Path: "/permintaan/" + string(q.ID)})
	}
	return list, err
}
