package record

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/referral"
)

// UncountOffer takes an offer that was sent by mistake out of the month in which it was made.
func UncountOffer(tx domain.Tx, r Record, zone *time.Location) error {
	if r.Box != referral.Out || r.RebuiltFromLedger { // a restored node has not counted it
		return nil
	}
	p, err := LoadCorrespondence(tx, r)
	if err != nil || p.Summary == nil {
		return err
	}
	return care.CountInMonth(tx, domain.DayOf(r.Created.In(zone)), -1, p.Summary.Bidang.ReferredFigure())
}
