package caseload

import (
	"serasi/node/domain"
	"serasi/node/domain/care"
)

// SaveProvision writes a device or a training for a feature that has asked the authorizer and writes
// the audit line. A record without an ID is new. One of another balai stays as it is, and
// a new record continues it. A closed case still takes the steps of what was begun: people
// go home while their wheelchair is made.
func (cs *Cases) SaveProvision(tx domain.Tx, by domain.UserID, r *care.Record[care.Provision]) error {
	f, err := cs.loadCase(tx, r.Case, by)
	if err != nil {
		return err
	}
	if err := checkResponsible(f.c); err != nil {
		return err
	}
	if err := checkInCare(f.c); err != nil && r.ID == "" {
		return err
	}
	if err := domain.JoinFieldErrors(r.Data.Check()...); err != nil {
		return err
	}
	if r.Balai == cs.cfg.Balai {
		return overwriteRecord(f, care.ProvisionsTable, r, r.Version, r.Data)
	}
	r.Data.Continues = r.ID
	*r = newRecord(f, r.Data)
	return saveRecord(f, care.ProvisionsTable, *r)
}
