package care

import (
	"cmp"

	"serasi/node/domain"
)

// TrainingAttended is the state of a training that has no result yet.
const TrainingAttended = "mengikuti"

// The states of a training that tell whether it was completed.
const (
	TrainingPassed = "lulus"
	employed       = "bekerja"
	selfEmployed   = "usaha"
)

// PassedOn returns the day on which a training was completed, or "" if that was not recorded.
func (p Provision) PassedOn() domain.Day {
	if p.State == TrainingPassed {
		return p.Since
	}
	return p.Passed
}

// WithResult returns a training in a new state. Finding work keeps the day of completion; any other state corrects it.
func (p Provision) WithResult(state string, day domain.Day) Provision {
	passed := p.PassedOn()
	p.State, p.Since, p.Passed = state, day, ""
	if state == employed || state == selfEmployed {
		p.Passed = min(passed, day)
	}
	return p
}

// CourseDetails describe a course. The access check reads them, and package workshop writes them.
type CourseDetails struct {
	Name       string     `json:"name"`
	Trade      string     `json:"trade" doc:"A standard name such as menjahit, or lainnya"`
	From       domain.Day `json:"from"`
	Until      domain.Day `json:"until"`
	Places     int        `json:"places"`
	Instructor string     `json:"instructor,omitempty"`
	Cancelled  bool       `json:"cancelled,omitempty"`
}

// TakesPartOn is true from the day of the enrolment in a course to the day of the result.
func (p Provision) TakesPartOn(day domain.Day) bool {
	return p.Asked <= day && (p.State == TrainingAttended || day <= cmp.Or(p.Passed, p.Since))
}
