package caseload

import (
	"time"

	"serasi/node/domain"
)

// A DeathEntry says when a death was first recorded. A death has only a day, so this time decides which doses of
// that day were not missed.
type DeathEntry struct {
	Day     domain.Day
	Written time.Time // zero if it is not known
}

// FirstDeathEntry is zero for somebody who is alive. It uses no case that c may not know.
func FirstDeathEntry(tx domain.Tx, c domain.Case) (DeathEntry, error) {
	if c.Died == "" {
		return DeathEntry{}, nil
	}
	p, err := personFileOf(tx, c)
	if err != nil {
		return DeathEntry{}, err
	}
	written, err := p.deathNoted()
	return DeathEntry{Day: c.Died, Written: written}, err
}

func (r deathRow) firstWritten() time.Time {
	if r.First.IsZero() {
		return r.Noted
	}
	return r.First
}

// isPlausible allows for the time zone of the balai that wrote e.
func (e DeathEntry) isPlausible() bool {
	const easternIndonesia = 9 * time.Hour
	return e.Day.Valid() && !e.Written.Before(e.Day.In(time.UTC).Add(-easternIndonesia))
}

// takeDeathEntry keeps the time of another balai's entry, if that is the earlier one.
func (f *caseTx) takeDeathEntry(told DeathEntry) error {
	if told.Day != f.c.Died || !told.isPlausible() {
		return nil
	}
	row, err := deathsTable.Row(f.tx, f.c.ID, f.c.ID)
	if err != nil || !told.Written.Before(row.firstWritten()) {
		return err
	}
	row.First = told.Written
	return put(f.tx, deathsTable, f.c.ID, string(f.c.ID), row)
}
