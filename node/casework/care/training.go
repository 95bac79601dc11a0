package care

import "serasi/node/casework"

// The states of a training that tell whether it was completed.
const (
	TrainingPassed = "lulus"
	employed       = "bekerja"
	selfEmployed   = "usaha"
)

// PassedOn returns the day on which a training was completed, or "" if that was not recorded.
func (p Provision) PassedOn() casework.Day {
	if p.State == TrainingPassed {
		return p.Since
	}
	return p.Passed
}

// WithResult returns a training in a new state. Finding work keeps the day of completion; any other state corrects it.
func (p Provision) WithResult(state string, day casework.Day) Provision {
	passed := p.PassedOn()
	p.State, p.Since, p.Passed = state, day, ""
	if state == employed || state == selfEmployed {
		p.Passed = min(passed, day)
	}
	return p
}
