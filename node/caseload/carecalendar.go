package caseload

import (
	"context"
	"fmt"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/table"
	"serasi/node/room"
)

// calendarRow is where the balai's calendar lies in Settings.
const calendarRow = "calendar"

// CalendarOf returns the calendar of this balai, or the one each begins with.
// It says nothing of any case, so rooms may ask freely.
func CalendarOf(tx casework.Tx) (care.Calendar, error) {
	var c care.Calendar
	found, err := tx.Get(table.Settings, casework.NodeOwner, calendarRow, &c)
	if err != nil {
		return c, fmt.Errorf("read the calendar: %w", err)
	}
	if !found {
		return care.DefaultCalendar().Sorted(), nil
	}
	return c, nil
}

// AnswerIn returns how long another balai has to answer an offer made now with urgency u, unless
// the letter sets a term.
func (cs *Cases) AnswerIn(tx casework.Tx, u casework.Urgency) (time.Duration, error) {
	c, err := CalendarOf(tx)
	return c.AnswerIn(u, cs.cfg.Today()), err
}

// Calendar returns the calendar of this balai for whoever works here.
func (k *Care) Calendar(_ context.Context, by casework.Actor) (care.Calendar, error) {
	return setting(k.cs, by, CalendarOf)
}

// setting reads what says nothing of a person, for anybody who works here. It leaves no line.
func setting[T any](cs *Cases, by casework.Actor, read func(casework.Tx) (T, error)) (v T, err error) {
	err = cs.cfg.Plain(func(tx casework.Tx) (err error) {
		if err = cs.gate.Check(tx, by, casework.ReadStatus, nil); err == nil {
			v, err = read(tx)
		}
		return err
	})
	return v, err
}

// SetCalendar replaces the calendar that the caller saw at version. It needs
// the right to set up the balai. The error is Invalid, Stale or Forbidden.
func (k *Care) SetCalendar(ctx context.Context, by casework.Actor, version uint64, c care.Calendar) (care.Calendar, error) {
	if err := casework.Faulty(c.Check()...); err != nil {
		return care.Calendar{}, err
	}
	c = c.Sorted()
	err := k.cs.cfg.Write(ctx, by, casework.SetUp, ofCalendar, func(tx *casework.Reader) error {
		was, err := CalendarOf(tx)
		if err != nil {
			return err
		}
		if was.Version != version {
			return casework.Stale(was, c)
		}
		c.Version = version + 1
		if err := put(tx, table.Settings, casework.NodeOwner, calendarRow, c); err != nil {
			return err
		}
		tx.After(k.cs.waits.Stale)
		return room.Raise(k.cs.cfg.Facts, tx, room.ChangedCalendar{Was: was, Now: c})
	})
	return zeroOnError(c, err)
}
