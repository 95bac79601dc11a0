// Package departure says whether the person of a transfer has left the sending balai.
// The medicine chart, the roll call, attendance lists and the bed board all ask here.
package departure

import (
	"cmp"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/referral"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// The kinds of absence that follow from a transfer. They are shown, and never stored in a stay.
const (
	KindDeparted = "berangkat"
	KindArrived  = "tiba di balai lain"
)

// LeftAt is when the person of a transfer left the sender, or zero. The sender also learns that from the arrival.
func LeftAt(h referral.Stored) time.Time {
	hasArrivedFirst := !h.Arrived.IsZero() && (h.Departed.IsZero() || h.Arrived.Before(h.Departed))
	if h.Box == referral.Out && hasArrivedFirst {
		return h.Arrived
	}
	return h.Departed
}

// Outgoing returns the open or lapsed transfer by which the person of c is leaving this balai. It is zero if there is none.
func Outgoing(tx casework.Tx, c casework.Case) (referral.Stored, error) {
	if c.State != casework.OnOffer && c.Lapsed == "" {
		return referral.Stored{}, nil
	}
	h, err := stored.Row[referral.Stored](tx, table.Handoffs, casework.NodeOwner, cmp.Or(c.Lapsed, c.Handoff))
	if err != nil || h.Box != referral.Out {
		return referral.Stored{}, err
	}
	return h, nil
}

// Absence returns nil unless the person has left for another balai. It does not name that balai.
// Somebody whom staff have seen here since a reported arrival has not left.
func Absence(tx casework.Tx, c casework.Case, zone *time.Location) (*care.Absence, error) {
	h, err := Outgoing(tx, c)
	if err != nil {
		return nil, err
	}
	left, isStillHere := LeftAt(h), h.Departed.IsZero() && !h.Disputed.IsZero()
	if left.IsZero() || isStillHere {
		return nil, nil
	}
	away := care.Absence{Kind: KindDeparted, From: casework.DayOf(left.In(zone)), LeftAt: left}
	if !h.Arrived.IsZero() {
		away.Kind = KindArrived
	}
	return &away, nil
}

// Explains reports whether an absence comes from a transfer, so that no roll call can end it.
func Explains(away *care.Absence) bool {
	return away != nil && (away.Kind == KindDeparted || away.Kind == KindArrived)
}
