package care

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/domain"
)

// An absence is stored in a stay, but it does not end with that stay. It stays open there until a return is recorded, and a
// new stay begins with a copy of it. Only the latest stay of a balai therefore says whether the person is away.

// staysAt returns the stays of one balai, the oldest first.
func staysAt(all []Record[Stay], balai domain.BalaiCode) []Record[Stay] {
	const stillHere domain.Day = "9999"
	own := slices.DeleteFunc(slices.Clone(all), func(r Record[Stay]) bool { return r.Balai != balai })
	slices.SortStableFunc(own, func(a, b Record[Stay]) int {
		byEnd := cmp.Compare(cmp.Or(a.Data.Until, stillHere), cmp.Or(b.Data.Until, stillHere))
		return cmp.Or(byEnd, cmp.Compare(a.Data.From, b.Data.From), cmp.Compare(a.Version, b.Version))
	})
	return own
}

// LatestStay returns the current stay at a balai, or else the one that ended last. It is zero if there is none.
func LatestStay(all []Record[Stay], balai domain.BalaiCode) Record[Stay] {
	own := staysAt(all, balai)
	if len(own) == 0 {
		return Record[Stay]{}
	}
	return own[len(own)-1]
}

// AbsencesAt returns each absence from a balai once, the oldest first. At most the last one has no end.
func AbsencesAt(all []Record[Stay], balai domain.BalaiCode) (absences []Absence) {
	var previous Stay
	for _, r := range staysAt(all, balai) {
		switch open, last := previous.NowAway(), len(absences)-1; {
		case open == nil:
		case len(r.Data.Away) > 0 && r.Data.Away[0].continues(*open):
			absences = absences[:last]
		default: // the new bed belongs to another case of the person, which may not read this one
			absences[last].Until = max(previous.Until, open.From)
		}
		absences, previous = append(absences, r.Data.Away...), r.Data
	}
	return absences
}

// continues reports whether a is the copy of an open absence. Its beginning may have been corrected since: see WithReturn.
func (a Absence) continues(open Absence) bool {
	return a.Kind == open.Kind && (a.LeftAt.IsZero() && a.From <= open.From || a.From == open.From && a.LeftAt.Equal(open.LeftAt))
}

// WithReturn returns s with its open absence ended on a day. at may be zero. now is in the balai's time zone.
// If a wrong clock has dated the beginning ahead, the absence gets the day of the return, so that it can be ended at all.
func (s Stay) WithReturn(day domain.Day, at, now time.Time) Stay {
	if s.NowAway() == nil {
		return s
	}
	s.Away = slices.Clone(s.Away)
	a := &s.Away[len(s.Away)-1]
	if a.LeftAt.After(now) || a.From > domain.DayOf(now) {
		a.From, a.LeftAt = day, time.Time{}
	}
	a.Until, a.BackAt = day, at
	return s
}

// WithoutAbsence returns s with its open absence ended on a day, although the person has not returned.
func (s Stay) WithoutAbsence(day domain.Day) Stay {
	if away := s.NowAway(); away != nil {
		s.Away = slices.Clone(s.Away)
		s.Away[len(s.Away)-1].Until = max(day, away.From)
	}
	return s
}

// Covers is true from the day on which a began to the day before the return. A day after today was stored by a wrong
// clock, and counts as today.
func (a Absence) Covers(day, today domain.Day) bool {
	return min(a.From, today) <= day && (a.Until == "" || day < min(a.Until, today))
}

// BeginsBeforeReturn reports whether a new absence would begin before the last return in s, unless that lies after now.
func (s Stay) BeginsBeforeReturn(a Absence, now time.Time) bool {
	if len(s.Away) == 0 {
		return false
	}
	last := s.Away[len(s.Away)-1]
	if last.BackAt.After(now) || last.Until > domain.DayOf(now) {
		return false
	}
	return a.From < last.Until || !a.LeftAt.IsZero() && a.LeftAt.Before(last.BackAt.Truncate(time.Minute))
}
