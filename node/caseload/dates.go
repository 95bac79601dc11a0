package caseload

import (
	"context"
	"errors"
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

const ofDay = "day"

// clockSlack is how far ahead the clock of the PC at the desk may be.
const clockSlack = 5 * time.Minute

// futureTimeFaults returns a fault of the field "at" if that time has not come yet.
func futureTimeFaults(at, now time.Time) []casework.Fault {
	if at.After(now.Add(clockSlack)) {
		return []casework.Fault{{Field: "at", Words: "is in the future"}}
	}
	return nil
}

// futureDayFaults returns a fault if d has not come yet: what is recorded has happened.
func (f *caseTx) futureDayFaults(field string, d casework.Day) []casework.Fault {
	if d.Valid() && d > f.day(f.now) {
		return []casework.Fault{{Field: field, Words: "is in the future"}}
	}
	return nil
}

func dayFaults(f *caseTx, field string, d casework.Day) []casework.Fault {
	switch {
	case d == "":
		return []casework.Fault{{Field: field, Words: "is missing"}}
	case !d.Valid():
		return []casework.Fault{{Field: field, Words: "is not a day such as 2026-03-19"}}
	}
	return f.futureDayFaults(field, d)
}

// setEventDay sets the day of the event that f records; "" is now. People often record an event days later.
// The day cannot be before the previous step of the case.
func (f *caseTx) setEventDay(day casework.Day) error {
	faults, err := f.tryEventDay(day)
	return errors.Join(err, casework.Faulty(faults...))
}

// tryEventDay is setEventDay for callers that report its faults together with their own.
func (f *caseTx) tryEventDay(day casework.Day) ([]casework.Fault, error) {
	if day == "" || day == f.day(f.now) {
		return nil, nil
	}
	if faults := dayFaults(f, "day", day); len(faults) > 0 {
		return faults, nil
	}
	last, err := f.lastStepTime(f.c.Opened)
	if err == nil && day < f.day(last) {
		return []casework.Fault{{
			Field: "day",
			Words: "is before what was written down of the case until then; correct the day of that first",
		}}, nil
	}
	f.at = f.onDay(day, last)
	return nil, err
}

// onDay is a moment of day after last: noon, so that it is the same day at every balai.
func (f *caseTx) onDay(day casework.Day, last time.Time) time.Time {
	if at := day.In(f.cfg.Zone).Add(12 * time.Hour); at.After(last) {
		return at.UTC()
	}
	return last.Add(time.Nanosecond).UTC()
}

// eventTime returns the time of the event that f records.
func (f *caseTx) eventTime() time.Time {
	if f.at.IsZero() {
		return f.now
	}
	return f.at
}

// setLedgerTime dates an event of the ledger to its own day, even if this node hears of it later.
func (f *caseTx) setLedgerTime(at time.Time) error {
	if at.IsZero() || f.day(at) >= f.day(f.now) {
		return nil
	}
	last, err := f.lastStepTime(time.Time{}) // a person may come before their file
	if f.at = at.UTC(); !at.After(last) {
		f.at = last.Add(time.Nanosecond)
	}
	return err
}

// lastStepTime is when the case came to the point at which it stands, if that was after from.
// What a clock that ran ahead has written does not count, nor does a move that followed the work.
func (f *caseTx) lastStepTime(from time.Time) (time.Time, error) {
	last := from
	if last.After(f.now) {
		last = time.Time{}
	}
	rows, err := f.datedSteps()
	return lastByHand(rows, last, f.now), err
}

// clockIsWrong reports whether the node's clock is known to be wrong.
func (cs *Cases) clockIsWrong() bool { return cs.cfg.Off != nil && cs.cfg.Off() }

// beforeBirthFaults returns a fault if day is before the birth of p.
func beforeBirthFaults(field string, day casework.Day, p casework.Person) []casework.Fault {
	if p.BornAfter(day) {
		return []casework.Fault{{Field: field, Words: "is before the person was born"}}
	}
	return nil
}

// day is the day of at at the balai.
func (cs *Cases) day(at time.Time) casework.Day { return casework.DayOf(at.In(cs.cfg.Zone)) }

// Redate corrects the day on which a step of a case happened, or, without a step, the
// day on which the person came: somebody was mistaken, or the node's clock was. A
// month that was signed shows it as a correction.
//
// The errors are those of Edit, but a closed case can be corrected; Invalid also if the
// steps would not follow one another any more, NotFound if there is no such step of
// this balai.
func (cs *Cases) Redate(ctx context.Context, by casework.Actor, id casework.CaseID, version uint64, step string, day casework.Day) (casework.Case, error) {
	return cs.change(ctx, by, ofDay, id, version, cs.editableOrClosed, func(f *caseTx) error {
		p, err := casework.PersonOf(f.tx, f.c)
		if err != nil {
			return err
		}
		faults := dayFaults(f, "day", day)
		if len(faults) == 0 {
			faults = beforeBirthFaults("day", day, p)
		}
		if err := casework.Faulty(faults...); err != nil {
			return err
		}
		if err := f.giveWayToDay(step, day); err != nil {
			return err
		}
		all, err := stored.Rows[casework.Step](f.tx, table.Steps, id)
		if err != nil {
			return err
		}
		mine := slices.DeleteFunc(all, func(s casework.Step) bool { return !s.Dated() || s.Balai != cs.cfg.Balai })
		if step == "" {
			return f.redateOpening(day, mine)
		}
		return f.redate(mine, step, day)
	})
}

// redateOpening corrects when the person came.
func (f *caseTx) redateOpening(day casework.Day, steps []casework.Step) error {
	at := f.onDay(day, time.Time{})
	if at.After(f.now) {
		at = f.now
	}
	for _, s := range steps {
		switch {
		case s.What == casework.WasOpened || s.At.After(f.now): // the opening moves too; a future step is itself wrong
		case f.day(s.At) < day:
			return outOfOrder
		case s.At.Before(at):
			at = s.At
		}
	}
	f.c.Opened, f.c.Clock = at, false
	for _, s := range steps {
		if s.What == casework.WasOpened {
			return f.moveStep(s, at)
		}
	}
	return nil
}

var outOfOrder = casework.Faulty(casework.Fault{
	Field: "day",
	Words: "does not fit between what happened before it and after it",
})

// redate moves one of steps to a day: to noon, else to where it fits among the others
// of that day.
func (f *caseTx) redate(steps []casework.Step, step string, day casework.Day) error {
	i := slices.IndexFunc(steps, func(s casework.Step) bool { return s.ID == step })
	if i < 0 {
		return casework.NotFound.Because("there is no such step whose day can be corrected here")
	}
	s, zone := steps[i], f.cfg.Zone
	came := f.day(f.c.Opened)
	if day < came && !f.c.Opened.After(f.now) && s.What != casework.WasReceived { // a file may come after its person
		return outOfOrder
	}
	places := []time.Time{f.onDay(day, time.Time{}), day.In(zone)}
	for _, other := range steps {
		if other.ID != s.ID && f.day(other.At) == day {
			places = append(places, other.At.Add(time.Nanosecond))
		}
	}
	for _, at := range places {
		steps[i].At = at.UTC()
		if !at.After(f.now) && f.c.ReachedBy(steps) {
			return f.moveStep(s, steps[i].At)
		}
	}
	return outOfOrder
}

// moveStep writes when a step happened, and what follows from it.
func (f *caseTx) moveStep(s casework.Step, at time.Time) error {
	was := s.At
	if s.Written.IsZero() {
		s.Written = was
	}
	s.At, s.Clock = at, false
	if f.day(s.Arrived) != f.day(at) {
		s.Arrived = time.Time{}
	}
	var row stepRow // its Changes stay: they may have to follow the case
	if _, err := f.tx.Get(table.Steps, string(f.c.ID), s.ID, &row); err != nil {
		return err
	}
	row.Step = s
	if err := put(f.tx, table.Steps, f.c.ID, s.ID, row); err != nil {
		return err
	}
	if s.What == casework.WasReceived && at.Before(f.c.Opened) {
		f.c.Opened = at
	}
	if s.What != casework.WasClosed || !f.c.Ended.Equal(was) {
		return nil
	}
	f.c.Ended = at
	return f.redateEnding(f.day(was), f.day(at))
}

// redateEnding corrects the bed and the record of a case that ended on another day.
func (f *caseTx) redateEnding(was, day casework.Day) error {
	stays, err := records[care.Stay](f.tx, table.Stays, f.c.ID)
	if err != nil {
		return err
	}
	for _, r := range stays {
		if r.Balai == f.cfg.Balai && r.Data.Until == was && r.Data.Left != "pindah kamar" {
			r.Data.Until, r.Version = max(day, r.Data.From), r.Version+1
			if err := checkNights(f.tx, r, "day"); err != nil && day > was {
				return err
			}
			if err := put(f.tx, table.Stays, f.c.ID, string(r.ID), r); err != nil {
				return err
			}
		}
	}
	ends, err := records[care.Discharge](f.tx, table.Discharges, f.c.ID)
	if err != nil || len(ends) == 0 {
		return err
	}
	last := ends[len(ends)-1]
	last.Data.Day = day
	return put(f.tx, table.Discharges, f.c.ID, string(last.ID), last)
}
