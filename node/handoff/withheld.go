package handoff

import (
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/referral"
)

// newlyWithheld returns when a record was written since the offer that its older destination will drop, such
// as a new medicine. It is zero if people were asked to telephone about that one already.
func (svc *Service) newlyWithheld(tx casework.Tx, rec record) (time.Time, error) {
	if !rec.watchesPerson() || rec.Kind != referral.Transfer || svc.cfg.Older == nil || !svc.cfg.Older(rec.To) {
		return time.Time{}, nil
	}
	at, err := caseload.LastPrivateAddendum(tx, rec.Case, rec.ID)
	if err != nil || !at.After(rec.Withheld) {
		return time.Time{}, err
	}
	return at, nil
}

func (svc *Service) noteWithheld(tx casework.Tx, rec record) (err error) {
	if rec.Withheld, err = svc.newlyWithheld(tx, rec); err != nil || rec.Withheld.IsZero() {
		return err
	}
	return putRecord(tx, rec)
}
