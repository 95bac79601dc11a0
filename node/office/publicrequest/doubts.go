package publicrequest

import (
	"cmp"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
)

// Staff are asked about an appointment before or after these hours, unless askers can book it too.
const opensAt, closesAt = "07:00", "16:00"

// checkAhead refuses an appointment that is over, or so far away that its request would be forgotten.
func (s *Service) checkAhead(f *domain.Checker, a Appointment) {
	switch today := s.cfg.Today(); {
	case a.Day < today || a.Day > today.Plus(maxAhead):
		f.Addf("appointment.day", "must lie within the next %d days", maxAhead)
	case a.Day == today && a.Time < s.cfg.Now().Format("15:04"):
		f.Addf("appointment.time", "is over already")
	}
}

// doubtsAbout says why staff may not have meant to give r an appointment.
func (r *record) doubtsAbout(a Appointment) (doubts []domain.Warning, _ error) {
	calendar, err1 := caseload.CalendarOf(r.tx)
	hours, err2 := hoursOf(r.tx)
	holders, err3 := holdersOf(r.tx, a)
	add := func(is bool, field, code, words string) {
		if is {
			doubts = append(doubts, domain.Warning{Field: field, Code: code, Words: words})
		}
	}
	add(!calendar.Works(a.Day), "appointment.day", "closed", "the balai is closed on that day")
	add((a.Time < opensAt || a.Time > closesAt) && !slices.Contains(hours.Times, a.Time),
		"appointment.time", "hour", "that is outside working hours")
	add(len(holders) >= hours.Places && !slices.Contains(holders, r.ID), "appointment.time", "full", "all places at that time are taken")
	return doubts, cmp.Or(err1, err2, err3)
}

// A Doubted is the refusal of a strict WriteBack. It is Invalid.
type Doubted struct{ Doubts []domain.Warning }

func (d Doubted) Error() string { return d.Unwrap().Error() }

// Unwrap gives the doubts as faults of the fields.
func (d Doubted) Unwrap() error {
	var faults []domain.FieldError
	for _, w := range d.Doubts {
		faults = append(faults, domain.FieldError{Field: w.Field, Words: w.Words})
	}
	return domain.JoinFieldErrors(faults...)
}
