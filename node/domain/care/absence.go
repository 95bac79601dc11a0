package care

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/domain"
)

// An absence is stored in a stay, but it does not end with that stay. It stays open there until a return is recorded, and a
// new stay begins with a copy of it. Only the latest stay of a balai therefore says whether the person is away.
// The stay of another case of the person can hold a copy too.

// noEnd sorts after every day.
const noEnd domain.Day = "9999"

// staysAt returns the stays of one balai, the oldest first.
func staysAt(all []Record[Stay], balai domain.BalaiCode) []Record[Stay] {
	own := slices.DeleteFunc(slices.Clone(all), func(r Record[Stay]) bool { return r.Balai != balai })
	slices.SortStableFunc(own, func(a, b Record[Stay]) int {
		byEnd := cmp.Compare(cmp.Or(a.Data.Until, noEnd), cmp.Or(b.Data.Until, noEnd))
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

// AbsencesAt returns each absence from a balai once, the oldest first. The stays may be of several cases of one person.
// A return in one case ends an absence that is open in another.
func AbsencesAt(all []Record[Stay], balai domain.BalaiCode) (absences []Absence) {
	for rest := all; len(rest) > 0; {
		id := rest[0].Case
		isOfCase := func(r Record[Stay]) bool { return r.Case == id }
		own := slices.DeleteFunc(slices.Clone(rest), func(r Record[Stay]) bool { return !isOfCase(r) })
		rest = slices.DeleteFunc(slices.Clone(rest), isOfCase)
		others := staysAt(slices.DeleteFunc(slices.Clone(all), isOfCase), balai)
		ofEarlierCases := len(absences)
		for _, a := range absencesOfCase(own, balai) {
			a = a.withReturnIn(others)
			switch i := slices.IndexFunc(absences[:ofEarlierCases], a.beganWith); {
			case i < 0:
				absences = append(absences, a)
			case a.outlasts(absences[i]):
				absences[i] = a
			}
		}
	}
	slices.SortStableFunc(absences, func(a, b Absence) int { return cmp.Compare(a.From, b.From) })
	return absences
}

// withReturnIn ends a, if it is open, with the first return in some stays that can be its end.
func (a Absence) withReturnIn(stays []Record[Stay]) Absence {
	if a.Until != "" {
		return a
	}
	for _, r := range stays {
		for _, other := range r.Data.Away {
			if r.Data.hasReturnFrom(other) && a.IsEndedBy(other) {
				a.Until, a.BackAt = other.Until, other.BackAt
				return a
			}
		}
	}
	return a
}

// IsEndedBy reports whether the end of another absence of the person is not before the beginning of a.
func (a Absence) IsEndedBy(other Absence) bool {
	isLaterThatDay := other.Until == a.From && !other.BackAt.Before(a.LeftAt)
	return other.Until != "" && (other.Until > a.From || isLaterThatDay || a.beganWith(other))
}

func (a Absence) beganWith(other Absence) bool {
	return a.Kind == other.Kind && a.From == other.From && a.LeftAt.Equal(other.LeftAt)
}

func (a Absence) outlasts(other Absence) bool {
	return cmp.Or(cmp.Compare(cmp.Or(a.Until, noEnd), cmp.Or(other.Until, noEnd)), a.BackAt.Compare(other.BackAt)) > 0
}

// hasReturnFrom is false for an absence of s that is open, or that WithoutAbsence has ended with the stay or after it.
func (s Stay) hasReturnFrom(a Absence) bool {
	endedWithStay := a.BackAt.IsZero() && s.Until != "" && a.Until >= s.Until
	return a.Until != "" && !endedWithStay
}

// AbsenceWithoutReturn is NowAway, but it also opens an absence again that has only ended with the stay.
func (s Stay) AbsenceWithoutReturn() *Absence {
	if len(s.Away) == 0 {
		return nil
	}
	last := s.Away[len(s.Away)-1]
	if s.hasReturnFrom(last) {
		return nil
	}
	last.Until = ""
	return &last
}

// absencesOfCase is AbsencesAt for the stays of one case. At most the last absence has no end.
func absencesOfCase(all []Record[Stay], balai domain.BalaiCode) (absences []Absence) {
	var previous Stay
	for _, r := range staysAt(all, balai) {
		switch open, last := previous.NowAway(), len(absences)-1; {
		case open == nil:
		case len(r.Data.Away) > 0 && r.Data.Away[0].continues(*open):
			absences = absences[:last]
		default: // the next stay has no copy, so it was entered before the absence or by an earlier release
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
	if a.IsDatedAhead(now) {
		a.From, a.LeftAt = day, time.Time{}
	}
	a.Until, a.BackAt = day, at
	return s
}

// IsDatedAhead reports whether a wrong clock has stored the beginning of a after now, which is in the balai's time zone.
func (a Absence) IsDatedAhead(now time.Time) bool {
	return a.LeftAt.After(now) || a.From > domain.DayOf(now)
}

// WithAbsence returns s with one more absence.
func (s Stay) WithAbsence(a Absence) Stay {
	s.Away = append(slices.Clone(s.Away), a)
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
