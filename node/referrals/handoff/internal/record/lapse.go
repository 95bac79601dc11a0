package record

import (
	"errors"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/replication/ledger"
)

// The ledger does not know where a person is, so it lets a transfer lapse or be cancelled whatever has happened on the road.
// This file lets the moves outlast that end. After an arrival, both ends keep the transfer in the state referral.LapseInCare.
// On the road, and while the two balai disagree, the sender's case names it as Unsettled. Both states are stored and not
// derived, because earlier releases left ended transfers whose care has long been over.

// IsOver reports whether r has ended, and nobody is cared for under it.
func (r Record) IsOver() bool { return r.HasEnded() && !r.CareContinues() }

// KeepJourney is called when a transfer has ended without a handover, before its case is thawed or released. The caller stores r.
func KeepJourney(tx domain.Tx, r *Record, now time.Time) error {
	r.Journey.OutlastsEnd = true
	if !r.Disputed.IsZero() { // the other server can no longer take the arrival back by itself
		r.takeBack(r.Disputed)
		r.showReturns()
	}
	return FollowAfterEnd(tx, r, now)
}

// FollowAfterEnd brings the case in line with the moves of a transfer that has ended without a handover. It never ends
// the care at the destination, because only that balai's staff do. The caller stores r.
func FollowAfterEnd(tx domain.Tx, r *Record, now time.Time) error {
	followsMoves := r.Journey.OutlastsEnd || r.Stage == ledger.Lapsed.String() // 0.8 and 0.9 followed them after a lapse
	if !followsMoves || r.Case == "" || r.AfterLapse == referral.LapseReplaced {
		return nil
	}
	c, err := domain.CaseOf(tx, r.Case)
	if err != nil {
		return err
	}
	hasMovedOn, err := movedOnSince(tx, c, *r)
	if err != nil {
		return err
	}
	endsWithDeath := r.Stage == ledger.Cancelled.String() && !r.CareContinues() && (c.Died != "" || r.Died)
	continuesCare := r.Place() == journey.Arrived || r.Box == referral.In && r.Place() == journey.Disputed
	if continuesCare && !hasMovedOn && !endsWithDeath {
		return continueCare(tx, r, c, now)
	}
	if r.Box == referral.In {
		return nil
	}
	isLateMove := r.Journey.OutlastsEnd && r.Place().HasLeftSender() && !hasMovedOn // it was held back, or a restore had lost it
	speaksForCase := slices.Contains([]domain.HandoffID{c.Handoff, c.Lapsed, c.Unsettled}, r.ID)
	if !speaksForCase && !isLateMove {
		return nil
	}
	return followAtSender(tx, r, now)
}

func continueCare(tx domain.Tx, r *Record, c domain.Case, now time.Time) error {
	if !r.CareContinues() {
		r.AfterLapse, r.Settled = referral.LapseInCare, false
	}
	if err := caseload.NoteLapse(tx, c, r.ID); err != nil {
		return err
	}
	return noteUnsettled(tx, r.Case, "", now)
}

// followAtSender is for a person who is not in the destination's care.
func followAtSender(tx domain.Tx, r *Record, now time.Time) error {
	if err := SettleLapse(tx, r, referral.LapseReturned); err != nil {
		return err
	}
	c, err := domain.CaseOf(tx, r.Case)
	if err != nil {
		return err
	}
	switch place := r.Place(); {
	case place.HasLeftSender() && c.State != domain.Closed:
		return caseload.NoteUnsettled(tx, c, r.ID, now)
	case place == journey.Back || c.Unsettled == r.ID:
		return caseload.NoteUnsettled(tx, c, "", now)
	}
	return nil
}

// Settle says that the person of an outgoing transfer is here, whatever an earlier transfer has left open.
func Settle(tx domain.Tx, r Record, now time.Time) error {
	if r.Box != referral.Out || r.Case == "" {
		return nil
	}
	return noteUnsettled(tx, r.Case, "", now)
}

func noteUnsettled(tx domain.Tx, id domain.CaseID, h domain.HandoffID, now time.Time) error {
	c, err := domain.CaseOf(tx, id)
	if err != nil {
		return err
	}
	return caseload.NoteUnsettled(tx, c, h, now)
}

// movedOnSince reports whether a later transfer than r says where the person is.
func movedOnSince(tx domain.Tx, c domain.Case, r Record) (bool, error) {
	isOther := func(id domain.HandoffID) bool { return id != "" && id != r.ID }
	switch {
	case c.State == domain.HandedOver, isOther(c.Lapsed):
		return true, nil
	case c.Handoff == r.ID:
		return false, nil
	case isOther(c.Unsettled):
		return true, nil
	case c.Handoff == "":
		return false, nil
	}
	later, _, err := Load(tx, c.Handoff)
	return later.Accepted, err
}

// SettleLapse ends the state referral.LapseInCare, and does nothing in any other. The caller stores r.
func SettleLapse(tx domain.Tx, r *Record, outcome referral.AfterLapse) error {
	if !r.CareContinues() {
		return nil
	}
	r.AfterLapse = outcome
	c, err := domain.CaseOf(tx, r.Case)
	if errors.Is(err, domain.NotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	return caseload.NoteLapse(tx, c, "")
}

// ReplaceLapsed settles and stores the ended transfer under which a case is in care, and returns it. It is zero if there is none.
func ReplaceLapsed(tx domain.Tx, id domain.CaseID) (Record, error) {
	c, err := domain.CaseOf(tx, id)
	if errors.Is(err, domain.NotFound) {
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

// ReplaceDisputed is ReplaceLapsed for a sender that has the person back, while the destination of next still counts them
// as its resident. That destination replaces its transfer, so the sender must too, or only one would show the disagreement.
func ReplaceDisputed(tx domain.Tx, id domain.CaseID, next Record, now time.Time) (Record, error) {
	c, err := domain.CaseOf(tx, id)
	if errors.Is(err, domain.NotFound) {
		return Record{}, nil
	}
	if err != nil || c.Unsettled == "" {
		return Record{}, err
	}
	disputed, err := Need(tx, c.Unsettled)
	if err != nil || disputed.To != next.To || disputed.Place() != journey.Disputed {
		return Record{}, err
	}
	disputed.AfterLapse = referral.LapseReplaced
	if err := caseload.NoteUnsettled(tx, c, "", now); err != nil {
		return Record{}, err
	}
	return disputed, Put(tx, disputed)
}

// Successor returns the transfer that has replaced r, and reports whether there is one. It reads all handoffs, because
// the destination's case does not name a transfer whose file has not come.
func Successor(tx domain.Tx, r Record) (Record, bool, error) {
	if r.AfterLapse != referral.LapseReplaced {
		return Record{}, false, nil
	}
	later, err := Where(tx, func(other Record) bool { return other.Replaces == r.ID })
	if err != nil || len(later) == 0 {
		return Record{}, false, err
	}
	return later[0], true, nil
}

// Current returns the open transfer that has replaced r, or else r.
func Current(tx domain.Tx, r Record) (Record, error) {
	if r.AfterLapse != referral.LapseReplaced {
		return r, nil
	}
	c, err := domain.CaseOf(tx, r.Case)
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
