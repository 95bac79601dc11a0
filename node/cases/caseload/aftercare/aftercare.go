// Package aftercare decides whether another case of a person replaces an aftercare visit of a closed case.
//
// Tasks, reports and partners all ask here. Nothing is stored, so the visits return if the other case was a mistake.
package aftercare

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/domain"
)

// endedAtIntake are the endings of a case whose person was never taken into care.
var endedAtIntake = []string{domain.EndedHere, "tidak memenuhi kriteria"}

// A Visit is one visit that follows a closed case.
type Visit struct {
	After domain.Case
	Due   time.Time // the start of its day at the balai
}

// IsReplacedBy reports whether another case has the person in care, had them on or after the day of v, or has handed them over.
// A case that closed before that day leaves v due, because it may bring no visits of its own.
func (v Visit) IsReplacedBy(other domain.Case) bool {
	switch {
	case other.InCare():
		return true
	case other.RegisteredInError(), slices.Contains(endedAtIntake, other.Reason):
		return false
	case other.State == domain.HandedOver: // without a register number it was never received here
		return other.Register != "" && other.Ended.After(v.After.Ended)
	}
	return other.State == domain.Closed && !other.Ended.Before(v.Due)
}

// Replacements returns the cases that replace v. It ignores those that are more confidential than the closed case,
// so all readers of that case may know whether there is any.
func (v Visit) Replacements(tx domain.Tx) ([]domain.Case, error) {
	cases, err := v.After.OwnCases(tx)
	return slices.DeleteFunc(cases, func(other domain.Case) bool { return other.ID == v.After.ID || !v.IsReplacedBy(other) }), err
}

// FellDue is false if one of the Replacements had begun at a balai by the day of v. tx must give their steps.
func (v Visit) FellDue(tx domain.Tx, balai domain.BalaiCode) (bool, error) {
	cases, err := v.Replacements(tx)
	for _, other := range cases {
		steps, err := domain.StepsTable.Rows(tx, other.ID)
		if err != nil {
			return false, err
		}
		if !v.IsReplacedBy(beforeMerger(other, steps)) {
			continue
		}
		steps = slices.DeleteFunc(steps, func(s domain.HistoryEntry) bool { return s.Balai != balai })
		if returnedAt(v.After, other, steps).Before(v.Due.AddDate(0, 0, 1)) {
			return false, nil
		}
	}
	return true, err
}

// beforeMerger returns a closed case that a merger has moved away as closed. Its person was handed over to nobody.
func beforeMerger(c domain.Case, steps []domain.HistoryEntry) domain.Case {
	var lastEnding domain.HistoryEntry
	for _, s := range steps {
		ends := s.Dated() && (s.What == domain.WasClosed || s.What == domain.WentAway)
		if ends && !s.At.Before(lastEnding.At) {
			lastEnding = s
		}
	}
	if c.State == domain.HandedOver && lastEnding.What == domain.WasClosed {
		c.State = domain.Closed
	}
	return c
}

// returnedAt allows for an older case that was reopened, or that came back from another balai.
func returnedAt(closed, other domain.Case, stepsHere []domain.HistoryEntry) time.Time {
	resumed, found := domain.First(stepsHere, func(s domain.HistoryEntry) bool {
		resumes := s.What == domain.WasReopened || s.What == domain.WasReceived
		return resumes && s.At.After(closed.Ended)
	})
	if found && other.Opened.Before(closed.Ended) {
		return resumed.At
	}
	return cmp.Or(other.Arrived, other.Opened)
}
