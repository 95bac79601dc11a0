package record

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/replication/ledger"
)

// This file writes the moves of a person into the row of their transfer. Package journey says what they mean.
//
// Only the first departure is a step of the ledger. Every other move, and the taking back of one, is a note, which needs
// no majority. Each balai's newest note holds, by the clock of its author. The ledger keeps a departure that was taken
// back, or after which the person came back. Both ends then show the stage "accepted", and the next departure is a note.
// So is a first departure that the ledger refuses, because the transfer has failed meanwhile.

// Journey is what the notes about moves have left in a Record, beside the times that other packages read.
type Journey struct {
	ArrivalTold   time.Time `json:"arrivalTold,omitzero"`   // when the destination wrote its newest note about a move
	NotArrived    bool      `json:"notArrived,omitempty"`   // that note took the arrival back, or says that the person has left
	DepartureTold time.Time `json:"departureTold,omitzero"` // when the sender wrote its newest one
	NotDeparted   bool      `json:"notDeparted,omitempty"`  // that note took the departure back, or says that the person is back

	// EarlierStays is how many of the Stays the sender knew to be over when the person departed again. They belong to an
	// earlier trip. This count, and no clock, tells a second departure from somebody who has left the destination since.
	EarlierStays int `json:"earlierStays,omitempty"`

	// OutlastsEnd is set when a transfer ends without a handover. Releases before 1.0 did not set it, and a late note
	// must not bring the journeys that they have ended back to life.
	OutlastsEnd bool `json:"outlastsEnd,omitempty"`
}

// Place is where the recorded moves put the person of r.
func (r Record) Place() journey.Place { return journey.PlaceOf(r.Stored) }

// TakeJourneyNote applies a note about a move. It reports false if a newer note of its author, or the handover, holds instead.
func (r *Record) TakeJourneyNote(n referral.HandoffNote) bool {
	if r.Stage == ledger.Received.String() && n.Kind != referral.NoteArrived {
		return false
	}
	r.upgradeReturn()
	defer r.showReturns()
	isBySender, told := n.By == r.From, &r.Journey.ArrivalTold
	if isBySender {
		told = &r.Journey.DepartureTold
	}
	if n.At.Before(*told) {
		r.keepOvertakenReturn(n)
		return false
	}
	*told = n.At
	if isBySender {
		r.takeSendersNote(n)
	} else {
		r.takeDestinationsNote(n)
	}
	return true
}

func (r *Record) takeSendersNote(n referral.HandoffNote) {
	disputesArrival := n.Kind.DisputesArrival() && r.Place().IsAtDestination()
	switch {
	case n.Kind == referral.NoteDeparted:
		r.Departed, r.Journey.NotDeparted, r.Disputed = n.When, false, time.Time{}
		if r.Stage == ledger.Accepted.String() {
			r.Stage = ledger.Departed.String()
		}
		return
	case n.Kind == referral.NoteReturned, disputesArrival && r.HasEnded(): // after the end, no server takes an arrival back
		r.takeBack(n.At)
		return
	case n.Kind == referral.NoteNotDeparted:
		r.Journey.NotDeparted = true
		r.HideVoidDeparture()
	}
	if disputesArrival && len(r.Trips) == 0 { // otherwise the earlier "is back" holds again, and only staff can answer that
		r.Disputed = n.At
	}
}

// takeBack applies the move "is back".
func (r *Record) takeBack(at time.Time) {
	asSender := r.Stored
	asSender.Box = referral.Out
	r.Trips = append(r.Trips, periodUntil(journey.AwaySince(asSender), at))
	r.Journey.NotDeparted, r.Disputed, r.Planned = true, time.Time{}, time.Time{}
	r.HideVoidDeparture()
}

func (r *Record) takeDestinationsNote(n referral.HandoffNote) {
	r.Disputed, r.Journey.NotArrived = time.Time{}, n.Kind != referral.NoteArrived
	switch n.Kind {
	case referral.NoteArrived:
		r.Arrived = n.When
	case referral.NoteNotArrived:
		r.Arrived = time.Time{}
	case referral.NoteReturned:
		r.Stays = append(r.Stays, periodUntil(r.Arrived, n.At))
	}
}

// periodUntil is empty if its beginning is unknown, or lies after its end by the other balai's clock.
func periodUntil(from, until time.Time) referral.Period {
	if from.IsZero() || from.After(until) {
		from = until
	}
	return referral.Period{From: from, Until: until}
}

// keepOvertakenReturn stores a return that comes again after a restore, behind a later note. It holds if that note is taken back.
func (r *Record) keepOvertakenReturn(n referral.HandoffNote) {
	if n.Kind != referral.NoteReturned {
		return
	}
	periods := &r.Stays
	if n.By == r.From {
		periods = &r.Trips
	}
	*periods = append(*periods, periodUntil(time.Time{}, n.At))
	slices.SortStableFunc(*periods, func(a, b referral.Period) int { return a.Until.Compare(b.Until) })
}

// showReturns works out Back, Left and Returned. Each is set while that return is the newest move of its balai.
func (r *Record) showReturns() {
	r.Back, r.Left = time.Time{}, time.Time{}
	earlierStays := r.Journey.EarlierStays
	if r.Journey.NotDeparted {
		earlierStays = 0
	}
	if r.Journey.NotDeparted && len(r.Trips) > 0 {
		r.Back = r.Trips[len(r.Trips)-1].Until
	}
	if r.Journey.NotArrived && len(r.Stays) > earlierStays {
		r.Left = r.Stays[len(r.Stays)-1].Until
	}
	// REST has always kept the arrival of a transfer that has ended, also after the return.
	keepsArrival := r.HasEnded() && !r.Left.IsZero()
	if r.Journey.NotArrived && !keepsArrival {
		r.Arrived = time.Time{}
	}
	r.Returned = cmp.Or(r.Left, r.Back)
	if !r.Back.IsZero() && r.Back.Before(r.Returned) {
		r.Returned = r.Back
	}
}

// upgradeReturn reads the one return that releases 0.8 and 0.9 kept for both balai.
func (r *Record) upgradeReturn() {
	if r.Returned.IsZero() || len(r.Trips)+len(r.Stays) > 0 {
		return
	}
	if r.BackAtSender || r.CareContinues() {
		r.takeBack(r.Returned)
		return
	}
	r.Stays, r.Journey.NotArrived = []referral.Period{periodUntil(r.Arrived, r.Returned)}, true
}

// InheritJourney gives a new transfer the moves of an ended one to the same balai.
func (r *Record) InheritJourney(ended Record) {
	ended.upgradeReturn()
	r.Replaces, r.Departed, r.Arrived = ended.ID, ended.Departed, ended.Arrived
	r.Journey, r.Trips, r.Stays = ended.Journey, slices.Clone(ended.Trips), slices.Clone(ended.Stays)
	r.showReturns()
}

// HideVoidDeparture is called whenever the stage was copied from the ledger.
func (r *Record) HideVoidDeparture() {
	if !r.Journey.NotDeparted {
		return
	}
	r.Departed = time.Time{}
	if r.Stage == ledger.Departed.String() {
		r.Stage = ledger.Accepted.String()
	}
}

// DepartsByNote reports whether the next departure of r is a note, because the ledger may have an earlier one.
func (r Record) DepartsByNote() bool {
	return r.Box == referral.Out && r.Journey.NotDeparted && r.Stage == ledger.Accepted.String()
}

// mayTakeBack is NoteFitsStage for the notes that take a departure or an arrival back.
func (r Record) mayTakeBack(kind referral.NoteKind) bool {
	if r.HasEnded() || r.Merger {
		return false
	}
	switch kind {
	case referral.NoteNotArrived:
		return !r.Arrived.IsZero()
	case referral.NoteNotDeparted:
		return !r.Departed.IsZero()
	}
	return r.ArrivedWithoutDeparture()
}

// mayReturn is NoteFitsStage for "is back" at the sender, and for "leaves again" at the destination.
func (r Record) mayReturn(tx domain.Tx) bool {
	place := r.Place()
	switch {
	case r.CareContinues():
		return true
	case !place.HasLeftSender() || place == journey.HandedOver:
		return false
	case r.Box == referral.In && r.HasEnded():
		return r.Journey.OutlastsEnd && place.IsAtDestination()
	case r.Box == referral.In:
		return place != journey.LeftAgain
	case r.HasEnded():
		c, err := domain.CaseOf(tx, r.Case)
		return err == nil && c.Unsettled == r.ID && r.Back.IsZero()
	}
	return r.Back.IsZero()
}
