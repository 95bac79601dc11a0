package changes

import (
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/record"
)

// NewlyWithheld returns when a record was written since the offer that its older destination will drop, such
// as a new medicine. It is zero if people were asked to telephone about that one already.
func (svc *Service) NewlyWithheld(tx domain.Tx, rec record.Record) (time.Time, error) {
	if !rec.WatchesPerson() || rec.Kind != referral.Transfer || !svc.cfg.Older(rec.To) {
		return time.Time{}, nil
	}
	p, err := record.LoadCorrespondence(tx, rec)
	if err != nil || p.Changes.Confirmed != "" { // it takes changes, and drops none
		return time.Time{}, err
	}
	at, err := caseload.LastPrivateAddendum(tx, rec.Case, rec.ID)
	if err != nil || !at.After(rec.Withheld) {
		return time.Time{}, err
	}
	return at, nil
}

func (svc *Service) NoteWithheld(tx domain.Tx, rec record.Record) (err error) {
	if rec.Withheld, err = svc.NewlyWithheld(tx, rec); err != nil || rec.Withheld.IsZero() {
		return err
	}
	return record.Put(tx, rec)
}
