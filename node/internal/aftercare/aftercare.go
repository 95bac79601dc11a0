// Package aftercare decides whether another case of a person replaces an aftercare visit of a closed case.
//
// Tasks, reports and partners all ask here. Nothing is stored, so the visits return if the other case was a mistake.
package aftercare

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// endedAtIntake are the endings of a case whose person was never taken into care.
var endedAtIntake = []string{casework.EndedHere, "tidak memenuhi kriteria"}

// A Visit is one visit that follows a closed case.
type Visit struct {
	After casework.Case
	Due   time.Time // the start of its day at the balai
}

// IsReplacedBy reports whether another case has the person in care, had them on or after the day of v, or has handed them over.
// A case that closed before that day leaves v due, because it may bring no visits of its own.
func (v Visit) IsReplacedBy(other casework.Case) bool {
	switch {
	case other.InCare():
		return true
	case other.RegisteredInError(), slices.Contains(endedAtIntake, other.Reason):
		return false
	case other.State == casework.HandedOver: // without a register number it was never received here
		return other.Register != "" && other.Ended.After(v.After.Ended)
	}
	return other.State == casework.Closed && !other.Ended.Before(v.Due)
}

// Replacements returns the cases that replace v. It ignores those that are more confidential than the closed case,
// so all readers of that case may know whether there is any.
func (v Visit) Replacements(tx casework.Tx) ([]casework.Case, error) {
	cases, err := v.After.OwnCases(tx)
	return slices.DeleteFunc(cases, func(other casework.Case) bool { return other.ID == v.After.ID || !v.IsReplacedBy(other) }), err
}

// FellDue is false if one of the Replacements had begun at a balai by the day of v. tx must give their steps.
func (v Visit) FellDue(tx casework.Tx, balai casework.BalaiCode) (bool, error) {
	cases, err := v.Replacements(tx)
	for _, other := range cases {
		steps, err := stored.Rows[casework.Step](tx, table.Steps, other.ID)
		if err != nil {
			return false, err
		}
		if !v.IsReplacedBy(beforeMerger(other, steps)) {
			continue
		}
		steps = slices.DeleteFunc(steps, func(s casework.Step) bool { return s.Balai != balai })
		if returnedAt(v.After, other, steps).Before(v.Due.AddDate(0, 0, 1)) {
			return false, nil
		}
	}
	return true, err
}

// beforeMerger returns a closed case that a merger has moved away as closed. Its person was handed over to nobody.
func beforeMerger(c casework.Case, steps []casework.Step) casework.Case {
	var lastEnding casework.Step
	for _, s := range steps {
		ends := s.Dated() && (s.What == casework.WasClosed || s.What == casework.WentAway)
		if ends && !s.At.Before(lastEnding.At) {
			lastEnding = s
		}
	}
	if c.State == casework.HandedOver && lastEnding.What == casework.WasClosed {
		c.State = casework.Closed
	}
	return c
}

// returnedAt allows for an older case that was reopened, or that came back from another balai.
func returnedAt(closed, other casework.Case, stepsHere []casework.Step) time.Time {
	resumed, found := casework.First(stepsHere, func(s casework.Step) bool {
		resumes := s.What == casework.WasReopened || s.What == casework.WasReceived
		return resumes && s.At.After(closed.Ended)
	})
	if found && other.Opened.Before(closed.Ended) {
		return resumed.At
	}
	return cmp.Or(other.Arrived, other.Opened)
}
