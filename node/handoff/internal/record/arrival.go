package record

import (
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/referral"
)

// BeginCare lets the destination care for a person whose arrival is noted, as soon as their file is here too.
func BeginCare(tx casework.Tx, r Record, now time.Time) error {
	if r.Box != referral.In || r.Case == "" || r.Arrived.IsZero() {
		return nil
	}
	c, err := casework.CaseOf(tx, r.Case)
	if err != nil {
		return err
	}
	at := r.Arrived
	if at.After(now) { // a wall clock may be a little ahead, and a dose cannot wait for it
		at = now
	}
	return caseload.NoteArrival(tx, c, r.ID, at)
}
