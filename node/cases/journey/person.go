package journey

import (
	"cmp"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/referral"
)

// TransferOf returns the transfer that says where the person of a case is, or zero if none does.
//
// That is the open transfer, as soon as it has a move. Until then an earlier one still speaks, if it ended while the
// person was not at the sender. A new offer therefore brings nobody back.
func TransferOf(tx domain.Tx, c domain.Case) (open referral.Stored, err error) {
	if c.State == domain.OnOffer || c.State == domain.Arriving {
		open, err = referral.StoredHandoffsTable.Row(tx, domain.NodeOwner, c.Handoff)
	}
	earlier, place := cmp.Or(c.Lapsed, c.Unsettled), PlaceOf(open)
	hasMove := place != NoJourney && place != NotDeparted
	if err != nil || hasMove || earlier == "" {
		return open, err
	}
	return referral.StoredHandoffsTable.Row(tx, domain.NodeOwner, earlier)
}

// HasLeft reports whether the person of a case is being sent away from this balai, and has set out.
func HasLeft(tx domain.Tx, c domain.Case) (bool, error) {
	transfer, err := TransferOf(tx, c)
	return transfer.Box == referral.Out && PlaceOf(transfer).HasLeftSender(), err
}

// WithDeath returns h with what its case says of a death.
func WithDeath(h referral.Handoff, c domain.Case) referral.Handoff {
	hasDied := c.Died != ""
	if hasDied && !IsOver(h) { // the row knows of a death only at the sender, and only while the handoff is open
		h.Died = true
	}
	// The row learns only a moment later that a death was taken back after the end.
	followsCase := HasEnded(h) && (h.Box == referral.Out || h.CareContinues())
	isTakenBack := h.Died && !hasDied
	if followsCase && isTakenBack {
		h.Died, h.Stopped, h.DeathUndone = false, time.Time{}, true
	}
	return h
}

// WithCase adds to a handoff what only its case knows. Of needs that to find the steps after a death or an end.
func WithCase(tx domain.Tx, h referral.Handoff, c domain.Case) (referral.Handoff, error) {
	h = WithDeath(h, c)
	hasDied := c.Died != ""
	if h.Box != referral.Out || !HasEnded(h) {
		return h, nil
	}
	h.CaseMovedOn = c.State != domain.Open || hasDied
	if c.Unsettled != h.ID || hasDied {
		return h, nil
	}
	speaking, err := TransferOf(tx, c)
	h.Unsettled = speaking.ID == h.ID
	return h, err
}

// Whereabouts tell those who care for a person that a transfer has taken the person away, or that the two balai disagree.
type Whereabouts struct {
	Handoff domain.HandoffID `json:"handoff" doc:"At the sender, a note of the kind returned says that the person is back"`
	Place   Place            `json:"place" doc:"on-the-way, arrived, left-again, or disputed if both balai count the person as present"`
	Balai   domain.BalaiCode `json:"balai,omitempty" doc:"If disputed: the other balai, which may be giving doses too"`
}

// WhereaboutsOf returns nil for somebody who is simply here, as almost everybody is.
func WhereaboutsOf(transfer referral.Stored) *Whereabouts {
	w, isSender := Whereabouts{Handoff: transfer.ID, Place: PlaceOf(transfer)}, transfer.Box == referral.Out
	back, _ := returnsOf(transfer.Handoff)
	switch {
	case w.Place == Disputed && !back.IsZero():
		w.Balai = transfer.From
		if isSender {
			w.Balai = transfer.To
		}
		return &w
	case isSender && w.Place.IsAwayFromSender():
		return &w
	}
	return nil
}

// The kinds of absence that follow from a transfer. They are shown, and never stored in a stay.
const (
	KindDeparted = "berangkat"
	KindArrived  = "tiba di balai lain"
)

// Absence is what the sender's roll call and bed board say of a person who is away on a transfer. It is nil for
// everybody else. It does not name the other balai, because carers read it who may not read the case.
func Absence(tx domain.Tx, c domain.Case, zone *time.Location) (*care.Absence, error) {
	transfer, err := TransferOf(tx, c)
	place := PlaceOf(transfer)
	if transfer.Box != referral.Out || !place.IsAwayFromSender() {
		return nil, err
	}
	left := cmp.Or(AwaySince(transfer), transfer.Created)
	away := care.Absence{Kind: KindDeparted, From: domain.DayOf(left.In(zone)), LeftAt: left}
	if place == Arrived {
		away.Kind = KindArrived
	}
	return &away, nil
}

// Away says where a person is who is not at this balai, for whatever reason. It is nil if they are here. stay is their
// latest one at this balai, and may be zero.
func Away(tx domain.Tx, c domain.Case, stay care.Stay, zone *time.Location) (*care.Absence, error) {
	departed, err := Absence(tx, c, zone)
	return cmp.Or(departed, stay.NowAway()), err
}

// Explains reports whether an absence comes from a transfer, so that no roll call can end it.
func Explains(away *care.Absence) bool {
	return away != nil && (away.Kind == KindDeparted || away.Kind == KindArrived)
}

// AwaySince is when the person's latest absence from this balai began, or zero if they have not left or are back.
// At the destination, that absence is the way there, and it ends with the arrival.
func AwaySince(transfer referral.Stored) time.Time {
	if transfer.Box == referral.Out {
		return leftSenderAt(transfer)
	}
	if n := len(transfer.Stays); n > 0 {
		return transfer.Stays[n-1].Until
	}
	return firstDeparture(transfer)
}

func firstDeparture(transfer referral.Stored) time.Time {
	if len(transfer.Trips) > 0 {
		return transfer.Trips[0].From
	}
	return transfer.Departed
}

// leftSenderAt also learns from the first arrival, because staff may record the departure late, or not at all.
func leftSenderAt(transfer referral.Stored) time.Time {
	if len(transfer.Trips) > 0 { // each arrival may belong to an earlier trip
		return transfer.Departed
	}
	firstArrival := transfer.Arrived
	if len(transfer.Stays) > 0 {
		firstArrival = transfer.Stays[0].From
	}
	hasArrivedFirst := !firstArrival.IsZero() && firstArrival.Before(transfer.Departed)
	if hasArrivedFirst || transfer.Departed.IsZero() {
		return firstArrival
	}
	return transfer.Departed
}

// EarlierAbsences returns the person's absences from this balai that ended before AwaySince, the oldest first.
func EarlierAbsences(transfer referral.Stored) (absences []referral.Period) {
	if transfer.Box == referral.Out {
		return transfer.Trips
	}
	since := firstDeparture(transfer)
	for _, stay := range transfer.Stays {
		if !since.IsZero() && since.Before(stay.From) {
			absences = append(absences, referral.Period{From: since, Until: stay.From})
		}
		since = stay.Until
	}
	return absences
}
