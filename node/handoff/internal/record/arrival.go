package record

import (
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/referral"
)

// BeginCare lets the destination care for a person whose arrival is noted, as soon as their file is here too.
func BeginCare(tx casework.Tx, r Record, now time.Time) error {
	if r.Arrived.IsZero() {
		return nil
	}
	if r.Arrived.After(now) { // a wall clock may be a little ahead, and a dose cannot wait for it
		return noteArrival(tx, r, now)
	}
	return noteArrival(tx, r, r.Arrived)
}

func noteArrival(tx casework.Tx, r Record, at time.Time) error {
	if r.Box != referral.In || r.Case == "" {
		return nil
	}
	c, err := casework.CaseOf(tx, r.Case)
	if err != nil {
		return err
	}
	return caseload.NoteArrival(tx, c, r.ID, at)
}
