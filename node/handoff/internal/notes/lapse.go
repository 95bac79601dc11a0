package notes

import (
	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/handoff/internal/record"
	"serasi/node/handoff/internal/replica"
)

// isReturn reports whether n says that the person of a lapsed transfer is not at its destination. A note that takes
// the journey back says so too, if the lapse has overtaken it and no newer note has.
func isReturn(rec record.Record, n referral.HandoffNote) bool {
	if n.Kind == referral.NoteReturned {
		return true
	}
	newest := rec.Journey.DepartureTold
	if n.By == rec.To {
		newest = rec.Journey.ArrivalTold
	}
	takesBack := n.Kind.TakesBack() && n.At.After(newest)
	return takesBack && rec.CareContinues()
}

// followReturn applies such a note. The destination keeps the bed and chart until its own staff agree, because the
// sender may have made a mistake.
func (svc *Service) followReturn(tx casework.Tx, rec *record.Record, n referral.HandoffNote) error {
	if !rec.HasEnded() { // the note has overtaken the ledger
		return replica.ErrNotSeenYet
	}
	if rec.Returned.IsZero() {
		rec.Returned = n.At
	}
	if n.By == rec.From {
		rec.BackAtSender = true
	}
	isDecidedHere := n.By == svc.cfg.Balai && n.Kind == referral.NoteReturned // any other comes back after a restore, and may be old
	needsAgreement := rec.Box == referral.In && !isDecidedHere
	if needsAgreement || !rec.CareContinues() {
		return nil
	}
	return svc.cfg.ApplyReturn(tx, rec)
}
