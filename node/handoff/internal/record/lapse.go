package record

import (
	"errors"
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/replication/ledger"
)

// The ledger does not know that somebody has arrived, so it lets their transfer lapse like any other. Both ends then
// keep it in the state referral.LapseInCare until people decide: by a new transfer, or by a note that the person has returned.
// The state is stored and not derived, because earlier releases left lapsed transfers whose care has long ended.

// IsOver reports whether r has ended, and nobody is cared for under it.
func (r Record) IsOver() bool { return r.HasEnded() && !r.CareContinues() }

// lapsedAfterArrival reports whether an arrival stands in a lapsed transfer, about which nothing is decided yet.
func (r Record) lapsedAfterArrival() bool {
	arrivalStands := !r.Arrived.IsZero() && r.Disputed.IsZero()
	isUndecided := r.AfterLapse == "" && r.Returned.IsZero() && r.Aside.IsZero()
	return r.Stage == ledger.Lapsed.String() && arrivalStands && isUndecided
}

// ContinueCare keeps the person in the care of the destination, if r has lapsed after their arrival. The caller stores r.
func ContinueCare(tx casework.Tx, r *Record) error {
	if !r.lapsedAfterArrival() || r.Case == "" {
		return nil
	}
	c, err := casework.CaseOf(tx, r.Case)
	if err != nil {
		return err
	}
	hasMovedOn, err := movedOnSince(tx, c, *r)
	if err != nil || hasMovedOn {
		return err
	}
	r.AfterLapse, r.Settled = referral.LapseInCare, false
	return caseload.NoteLapse(tx, c, r.ID)
}

// movedOnSince reports whether a later transfer than r says where the person is.
func movedOnSince(tx casework.Tx, c casework.Case, r Record) (bool, error) {
	if c.State == casework.HandedOver || c.Lapsed != "" {
		return true, nil
	}
	if c.Handoff == "" || c.Handoff == r.ID {
		return false, nil
	}
	later, _, err := Load(tx, c.Handoff)
	return later.Accepted, err
}

// SettleLapse ends the state referral.LapseInCare, and does nothing in any other. The caller stores r.
func SettleLapse(tx casework.Tx, r *Record, outcome referral.AfterLapse) error {
	if !r.CareContinues() {
		return nil
	}
	r.AfterLapse = outcome
	c, err := casework.CaseOf(tx, r.Case)
	if errors.Is(err, casework.NotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	return caseload.NoteLapse(tx, c, "")
}

// ReplaceLapsed settles and stores the lapsed transfer under which a case is in care, and returns it. It is zero if there is none.
func ReplaceLapsed(tx casework.Tx, id casework.CaseID) (Record, error) {
	c, err := casework.CaseOf(tx, id)
	if errors.Is(err, casework.NotFound) {
		return Record{}, nil
	}
	if err != nil || c.Lapsed == "" {
		return Record{}, err
	}
	lapsed, err := Need(tx, c.Lapsed)
	if err != nil {
		return Record{}, err
	}
	if err := SettleLapse(tx, &lapsed, referral.LapseReplaced); err != nil {
		return Record{}, err
	}
	return lapsed, Put(tx, lapsed)
}

// Current returns the open transfer that has replaced r, or else r.
func Current(tx casework.Tx, r Record) (Record, error) {
	if r.AfterLapse != referral.LapseReplaced {
		return r, nil
	}
	c, err := casework.CaseOf(tx, r.Case)
	if err != nil || c.Handoff == "" {
		return r, err
	}
	next, _, err := Load(tx, c.Handoff)
	if err != nil || next.Replaces != r.ID {
		return r, err
	}
	return next, nil
}

// EarliestEvent is the first moment at which the person of r can have left or arrived. A transfer that replaces a lapsed one
// inherits a journey from before its own offer.
func (r Record) EarliestEvent() time.Time {
	earliest := r.Created
	if r.Replaces == "" {
		return earliest
	}
	for _, at := range []time.Time{r.Departed, r.Arrived} {
		if !at.IsZero() && at.Before(earliest) {
			earliest = at
		}
	}
	return earliest
}
