package referral

import (
	"slices"
	"time"

	"serasi/node/domain"
)

// NoteKind says what a note on a handoff tells. The words travel and are stored.
type NoteKind string

// The kinds of notes.
const (
	NotePlanned    NoteKind = "planned"    // the source has planned the journey
	NoteArrived    NoteKind = "arrived"    // the person is at the destination, before the handover record
	NoteDiffers    NoteKind = "differs"    // paper and program disagree
	NoteReconciled NoteKind = "reconciled" // a head has settled that, for their own balai

	NoteNotArrived  NoteKind = "not-arrived"  // the destination takes the arrival back
	NoteNotDeparted NoteKind = "not-departed" // the source takes the departure back
	NoteStillHere   NoteKind = "still-here"   // the source has the person, whose arrival the destination has recorded
	NoteDeparted    NoteKind = "departed"     // the step "depart", after a departure was taken back

	NoteReturned NoteKind = "returned" // the person has left the destination again, or is back at the source
)

// NoteKinds lists the kinds of notes.
var NoteKinds = []NoteKind{
	NotePlanned, NoteArrived, NoteDiffers, NoteReconciled, NoteNotArrived, NoteNotDeparted, NoteStillHere, NoteDeparted, NoteReturned,
}

// OfJourney reports whether k tells of the journey, and so has a time.
func (k NoteKind) OfJourney() bool { return k == NotePlanned || k == NoteArrived || k == NoteDeparted }

// TakesBack reports whether k says that a departure or an arrival was recorded in error.
func (k NoteKind) TakesBack() bool { return k == NoteNotArrived || k.DisputesArrival() }

// DisputesArrival reports whether the source says with k that the person has not left.
func (k NoteKind) DisputesArrival() bool { return k == NoteNotDeparted || k == NoteStillHere }

// TellsWhereabouts reports whether k changes at which balai the person counts as being.
func (k NoteKind) TellsWhereabouts() bool {
	return slices.Contains([]NoteKind{NoteArrived, NoteDeparted, NoteReturned}, k) || k.TakesBack()
}

// MaxText is the longest text of such a note. The condition on arrival must fit into the handover record.
func (k NoteKind) MaxText() int {
	if k == NoteArrived {
		return domain.MaxValue
	}
	return MaxLetter
}

// A NewHandoffNote is what a balai tells the other end of a handoff outside the ledger.
type NewHandoffNote struct {
	Kind   NoteKind  `json:"kind" doc:"planned, arrived, differs or reconciled. not-departed and not-arrived take your own departure or arrival back; still-here disputes an arrival; departed is written by the step depart. returned says at the sender that the person is back, and at the destination that they have left again"`
	When   time.Time `json:"when,omitzero" doc:"planned: the departure. arrived: the arrival; without it: now"`
	Escort string    `json:"escort,omitempty" doc:"planned: who travels with the person"`
	Text   string    `json:"text,omitempty" doc:"planned (optional): letter of duty, medicines. arrived: the person's condition. differs: what the paper says. reconciled: what holds"`

	SureOfTime bool `json:"sureOfTime,omitempty" doc:"arrived: confirms a time before the previous step. It is not stored"`
}

// Check returns what is wrong with n, whatever its handoff.
func (n NewHandoffNote) Check() []domain.FieldError {
	var f domain.Checker
	if f.OneOf("kind", string(n.Kind), domain.StringsOf(NoteKinds...)...); len(f) > 0 {
		return f
	}
	switch {
	case n.Kind.OfJourney() && (n.When.Year() < 2000 || n.When.Year() > 2999):
		f.Addf("when", "needs a day and a time")
	case !n.Kind.OfJourney() && !n.When.IsZero():
		f.Addf("when", "does not go with %s", n.Kind)
	}
	if n.Kind == NotePlanned {
		f.Need("escort", n.Escort, domain.MaxValue)
	} else if n.Escort != "" {
		f.Addf("escort", "does not go with %s", n.Kind)
	}
	f.Prose("text", n.Text, n.Kind.MaxText(), n.Kind == NoteArrived || n.Kind == NoteDiffers || n.Kind == NoteReconciled)
	return f
}

// A HandoffNote is a note as both ends keep it. It changes neither stage nor custody.
type HandoffNote struct {
	NewHandoffNote
	By       domain.BalaiCode `json:"by"`
	At       time.Time        `json:"at"`
	Delivery string           `json:"delivery,omitempty" doc:"Of this balai's notes: pending, stalled, delivered, refused, expired, gone, stopped by the person, or unsupported if the program there is too old"`
}

// NotePending is the Delivery of a note that is still on its way.
const NotePending = "pending"

// Undelivered reports whether this node has given up bringing n to the other balai.
func (n HandoffNote) Undelivered() bool {
	return n.Delivery != "" && n.Delivery != NotePending && n.Delivery != "delivered"
}

// LastNote returns the note of a kind that counts, which is zero if there is none.
func (h Handoff) LastNote(kind NoteKind) HandoffNote {
	for _, n := range slices.Backward(h.Notes) {
		if n.Kind == kind {
			return n
		}
	}
	return HandoffNote{}
}

// JourneyState is NotePlanned or NoteArrived while that says more than the stage, and otherwise empty.
func (h Handoff) JourneyState() NoteKind {
	switch {
	case !h.Arrived.IsZero() && (h.Stage == "accepted" || h.Stage == "departed"):
		return NoteArrived
	case !h.Planned.IsZero() && h.Stage == "accepted":
		return NotePlanned
	}
	return ""
}
