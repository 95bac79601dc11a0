package shiftui

import (
	"serasi/node/care/shift"
	"serasi/node/domain/care/medchart"
	"serasi/node/web/i18n"
)

// absenceNow says on paper that a resident is away at the time of printing, or is "".
func (v *pageRequest) absenceNow(r shift.Resident) string {
	away := r.Person.Away
	if away == nil {
		return ""
	}
	return i18n.Dotted(v.T("house.print.away"), v.Code("care.absence", away.Kind))
}

// awayFromAsNeeded stands beside a medicine that is taken when needed, which has no timed dose to carry such a note.
func (v *pageRequest) awayFromAsNeeded(r shift.Resident, line medchart.LineStatus) string {
	if line.AsNeeded == nil {
		return ""
	}
	return v.absenceNow(r)
}
