package caseload

import (
	"context"
	"errors"
	"time"

	"serasi/node/cases/caseload/internal/timeline"
	"serasi/node/domain"
	"serasi/node/domain/care"
)

const ofDay = "day"

// futureDayFieldErrors returns a fault if d has not come yet: what is recorded has happened.
func (f *caseTx) futureDayFieldErrors(field string, d domain.Day) []domain.FieldError {
	if d.Valid() && d > f.day(f.now) {
		return []domain.FieldError{{Field: field, Words: "is in the future"}}
	}
	return nil
}

func dayFieldErrors(f *caseTx, field string, d domain.Day) []domain.FieldError {
	switch {
	case d == "":
		return []domain.FieldError{{Field: field, Words: "is missing"}}
	case !d.Valid():
		return []domain.FieldError{{Field: field, Words: "is not a day such as 2026-03-19"}}
	}
	return f.futureDayFieldErrors(field, d)
}

// setEventDay sets the day of the event that f records; "" is now. People often record an event days later.
// The day cannot be before the previous step of the case.
func (f *caseTx) setEventDay(day domain.Day) error {
	faults, err := f.tryEventDay(day)
	return errors.Join(err, domain.JoinFieldErrors(faults...))
}

// tryEventDay is setEventDay for callers that report its faults together with their own.
func (f *caseTx) tryEventDay(day domain.Day) ([]domain.FieldError, error) {
	if day == "" || day == f.day(f.now) {
		return nil, nil
	}
	if faults := dayFieldErrors(f, "day", day); len(faults) > 0 {
		return faults, nil
	}
	last, err := f.Timeline().LastStepTime(f.c.Opened)
	if err == nil && day < f.day(last) {
		return []domain.FieldError{{
			Field: "day",
			Words: "is before what was written down of the case until then; correct the day of that first",
		}}, nil
	}
	f.at = f.OnDay(day, last)
	return nil, err
}

// EventTime returns the time of the event that f records.
func (f *caseTx) EventTime() time.Time {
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
	last, err := f.Timeline().LastStepTime(time.Time{}) // a person may come before their file
	if f.at = at.UTC(); !at.After(last) {
		f.at = last.Add(time.Nanosecond)
	}
	return err
}

// clockIsWrong reports whether the node's clock is known to be wrong.
func (cs *Cases) clockIsWrong() bool { return cs.cfg.ClockIsWrong != nil && cs.cfg.ClockIsWrong() }

// beforeBirthFieldErrors returns a fault if day is before the birth of p.
func beforeBirthFieldErrors(field string, day domain.Day, p domain.Person) []domain.FieldError {
	if p.BornAfter(day) {
		return []domain.FieldError{{Field: field, Words: "is before the person was born"}}
	}
	return nil
}

// day is the day of at at the balai.
func (cs *Cases) day(at time.Time) domain.Day { return domain.DayOf(at.In(cs.cfg.Zone)) }

// Redate corrects the day on which a step of a case happened, or, without a step, the
// day on which the person came: somebody was mistaken, or the node's clock was. A
// month that was signed shows it as a correction.
//
// The errors are those of Edit, but a closed case can be corrected; Invalid also if the
// steps would not follow one another any more, NotFound if there is no such step of
// this balai.
func (cs *Cases) Redate(ctx context.Context, by domain.Actor, id domain.CaseID, version uint64, step string, day domain.Day) (domain.Case, error) {
	return cs.change(ctx, by, ofDay, id, version, cs.editableOrClosed, func(f *caseTx) error {
		p, err := domain.PersonOf(f.tx, f.c)
		if err != nil {
			return err
		}
		faults := dayFieldErrors(f, "day", day)
		if len(faults) == 0 {
			faults = beforeBirthFieldErrors("day", day, p)
		}
		if err := domain.JoinFieldErrors(faults...); err != nil {
			return err
		}
		return f.Timeline().Redate(step, day)
	})
}

// redateEnding corrects the bed and the record of a case that ended on another day.
func (f *caseTx) redateEnding(was, day domain.Day) error {
	stays, err := care.RecordsOf(f.tx, care.StaysTable, f.c.ID)
	if err != nil {
		return err
	}
	for _, r := range stays {
		if r.Balai == f.cfg.Balai && r.Data.Until == was && r.Data.Left != "pindah kamar" {
			r.Data.Until, r.Version = max(day, r.Data.From), r.Version+1
			if err := checkNights(f.tx, r, "day"); err != nil && day > was {
				return err
			}
			if err := put(f.tx, care.StaysTable, f.c.ID, string(r.ID), r); err != nil {
				return err
			}
		}
	}
	ends, err := care.RecordsOf(f.tx, care.DischargesTable, f.c.ID)
	if err != nil || len(ends) == 0 {
		return err
	}
	last := ends[len(ends)-1]
	last.Data.Day = day
	return put(f.tx, care.DischargesTable, f.c.ID, string(last.ID), last)
}

// stepRow is a row of table.Steps.
type stepRow = timeline.Row

func (f *caseTx) Timeline() timeline.Timeline {
	return timeline.Timeline{File: f, EndMoved: f.redateEnding}
}
