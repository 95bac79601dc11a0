package caseload

import (
	"serasi/node/domain"
)

// readsCases reports whether by reads cases at all. Front desk staff do not.
func (cs *Cases) readsCases(tx domain.Tx, by domain.Actor) bool {
	return cs.authorizer.Check(tx, by, domain.ReadCase, &domain.Case{Lead: by.User}) == nil
}

// perhapsHidden leaves out the matches that the index knows to be in no secrecy group.
func perhapsHidden(matches []Match) (ids []domain.CaseID) {
	for _, m := range matches {
		if !m.Plain {
			ids = append(ids, m.Case)
		}
	}
	return ids
}
