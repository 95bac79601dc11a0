package record

import (
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/referral"
)

// BeginCare lets the destination care for a person whose arrival is noted, as soon as their file is here too.
func BeginCare(tx domain.Tx, r Record, now time.Time) error {
	if r.Arrived.IsZero() || !r.Left.IsZero() {
		return nil
	}
	if r.Arrived.After(now) { // a wall clock may be a little ahead, and a dose cannot wait for it
		return noteArrival(tx, r, now)
	}
	return noteArrival(tx, r, r.Arrived)
}

func noteArrival(tx domain.Tx, r Record, at time.Time) error {
	if r.Box != referral.In {
		return nil
	}
	id, err := CaseInCare(tx, r)
	if err != nil || id == "" {
		return err
	}
	c, err := domain.CaseOf(tx, id)
	if err != nil {
		return err
	}
	if c.Handoff == r.Replaces {
		return caseload.NoteArrival(tx, c, r.Replaces, at)
	}
	return caseload.NoteArrival(tx, c, r.ID, at)
}

// EndCare is the reverse of BeginCare. What was written meanwhile stays in the file.
func EndCare(tx domain.Tx, r Record) error {
	return noteArrival(tx, r, time.Time{})
}

// CaseInCare returns the case that the destination of r cares for, or "". Until the file of a transfer has come, that is
// the case of the transfer that it replaces.
func CaseInCare(tx domain.Tx, r Record) (domain.CaseID, error) {
	if r.Case != "" || r.Replaces == "" {
		return r.Case, nil
	}
	replaced, err := Need(tx, r.Replaces)
	return replaced.Case, err
}
