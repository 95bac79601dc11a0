package caseload

import (
	"serasi/node/casework"
)

// readsCases reports whether by reads cases at all. Front desk staff do not.
func (cs *Cases) readsCases(tx casework.Tx, by casework.Actor) bool {
	return cs.gate.Check(tx, by, casework.ReadCase, &casework.Case{Lead: by.User}) == nil
}

// perhapsHidden leaves out the matches that the index knows to be in no secrecy group.
func perhapsHidden(matches []Match) (ids []casework.CaseID) {
	for _, m := range matches {
		if !m.Plain {
			ids = append(ids, m.Case)
		}
	}
	return ids
}
