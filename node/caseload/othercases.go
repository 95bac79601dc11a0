package caseload

import (
	"errors"

	"serasi/node/casework"
)

// OtherCasesOfPerson returns the other episodes of the person of c, and those of all records that
// were joined to theirs. It asks no gate, so the caller must not show them.
func OtherCasesOfPerson(tx casework.Tx, c casework.Case) ([]casework.Case, error) {
	all, seen := []casework.Case{c}, map[casework.CaseID]bool{c.ID: true}
	for i := 0; i < len(all); i++ {
		ids, err := casesOfSamePerson(tx, all[i])
		if err != nil {
			return nil, err
		}
		for _, id := range ids {
			if seen[id] {
				continue
			}
			seen[id] = true
			if other, err := casework.CaseOf(tx, id); err == nil {
				all = append(all, other)
			} else if !errors.Is(err, casework.NotFound) {
				return nil, err
			}
		}
	}
	return all[1:], nil
}
