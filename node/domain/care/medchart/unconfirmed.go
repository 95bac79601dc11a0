package medchart

import (
	"slices"
	"time"

	"serasi/node/domain/care"
)

// isOnlyWarnedBy reports whether an allergy is unconfirmed, and the line had the substance before it was reported.
func (l *Line) isOnlyWarnedBy(a Allergy) bool {
	return a.Unconfirmed && slices.ContainsFunc(l.steps, func(s *step) bool {
		return s.written <= instantOf(a.From) && care.Allergies{To: a.To}.Name(s.Data.Name)
	})
}

// HasUnconfirmedAllergy reports whether an unconfirmed allergy names a running or planned order of the line, and no
// prescriber has overruled it.
func (l *Line) HasUnconfirmedAllergy(now time.Time) bool {
	t := instantOf(now)
	isUnconfirmed := func(a Allergy) bool { return a.Unconfirmed }
	return !l.isOutOfCare(never) && slices.ContainsFunc(l.remaining(t), func(o *order) bool {
		return slices.ContainsFunc(question{order: o, at: t}.standingAllergies(), isUnconfirmed)
	})
}
