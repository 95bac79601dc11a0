package fieldwork

import (
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
)

// earlierAid returns when the person of a case got the item of an entry, as far as the user of r may read that.
func (e FieldEntry) earlierAid(r *domain.GuardedTx, id domain.CaseID) ([]care.ReceivedAid, error) {
	if e.Kind != KindService || id == "" {
		return nil, nil
	}
	c, readable, err := r.Listed(domain.ReadCase, id)
	if !readable {
		return nil, err
	}
	service, _ := e.service("") // its faults are found when it is filed
	return caseload.EarlierAid(r, c, service.AidItem())
}

// repeatsAid must be asked before the entry is written.
func (a *attempt) repeatsAid(r *domain.GuardedTx) (bool, error) {
	if a.card.accepts(RepeatedAid) {
		return false, nil
	}
	earlier, err := a.entry.earlierAid(r, a.card.Case)
	return care.IsUnexpectedRepeat(earlier, a.day()), err
}
