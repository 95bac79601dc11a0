package tasklist

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/todo"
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
	e := todo.TaskItem{Kind: DecreeMissing, Words: strconv.Itoa(year), Path: "/kalender"}
	return []candidate{{Task: todo.Task{TaskItem: e, For: todo.Assignees{May: domain.SetUp}}}}
}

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
		list, err = x.bookedInCases(tx, by, days)
		for _, p := range x.providers {
			if p.Bookings != nil {
				more, moreErr := p.Bookings(tx, days, x.Now())
				list, err = append(list, more...), cmp.Or(err, moreErr)
			}
		}
		return cmp.Or(domain.JoinFieldErrors(f...), err)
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
		b := care.Booking{Kind: cmp.Or(KindOf(e).Booking, "task"), Day: domain.DayOf(e.Due), Name: e.Name, Number: e.Number}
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

func isBooking(t *todo.Task) bool { return t.Traits != nil && t.Traits.Booking != "" }

// appointmentsOn returns the bookings of features, and the tasks that have a time.
func (x *Index) appointmentsOn(days []domain.Day) (list []candidate) {
	x.mu.Lock()
	defer x.mu.Unlock()
	for k := range x.things.all {
		for _, d := range k.duesWhere(func(d care.Due) bool { return d.At != "" && slices.Contains(days, d.Due) }) {
			list = append(list, candidate{Task: x.task(d), on: k.on(), due: &d})
		}
		if !slices.ContainsFunc(k.tasks, func(w keptTask) bool { return isBooking(w.like) }) {
			continue
		}
		for _, w := range k.allTasks() {
			if isBooking(&w) && slices.Contains(days, domain.DayOf(w.Due)) {
				list = append(list, candidate{Task: w, on: k.on()})
			}
		}
	}
	return list
}
