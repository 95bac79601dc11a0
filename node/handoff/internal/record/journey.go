package record

import (
	"time"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/replication/ledger"
)

// A departure or an arrival is taken back by a note, which needs no majority. Only the sender speaks of the departure
// and only the destination of the arrival, so the newest note of each holds, by the clock of its author.
//
// The ledger keeps a departure that was taken back. Both ends then show the stage "accepted", and the true departure
// is a note too.

// Journey is what the notes about departure and arrival have left in a Record.
type Journey struct {
	ArrivalTold   time.Time `json:"arrivalTold,omitzero"`   // when the newest note about the arrival was written
	NotArrived    bool      `json:"notArrived,omitempty"`   // it took the arrival back
	DepartureTold time.Time `json:"departureTold,omitzero"` // likewise
	NotDeparted   bool      `json:"notDeparted,omitempty"`
}

// TakeJourneyNote applies a note, unless its author has written a newer one about the same event. It reports whether it did.
func (r *Record) TakeJourneyNote(n referral.HandoffNote) bool {
	told := &r.Journey.DepartureTold
	if n.Kind == referral.NoteArrived || n.Kind == referral.NoteNotArrived {
		told = &r.Journey.ArrivalTold
	}
	if n.At.Before(*told) || r.HasEnded() && n.Kind != referral.NoteArrived {
		return false
	}
	*told = n.At
	switch n.Kind {
	case referral.NoteArrived:
		r.Arrived, r.Journey.NotArrived, r.Disputed = n.When, false, time.Time{}
	case referral.NoteNotArrived:
		r.Arrived, r.Journey.NotArrived, r.Disputed = time.Time{}, true, time.Time{}
	case referral.NoteDeparted:
		r.Departed, r.Journey.NotDeparted, r.Disputed = n.When, false, time.Time{}
		if r.Stage == ledger.Accepted.String() {
			r.Stage = ledger.Departed.String()
		}
	case referral.NoteNotDeparted:
		r.Journey.NotDeparted = true
		r.HideVoidDeparture()
	}
	if n.Kind.DisputesArrival() && !r.Arrived.IsZero() {
		r.Disputed = n.At
	}
	return true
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

// DepartsByNote reports whether the ledger has a departure of r that was taken back.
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

// EndCare is the reverse of BeginCare. What was written meanwhile stays in the file.
func EndCare(tx casework.Tx, r Record) error {
	return noteArrival(tx, r, time.Time{})
}
