package caseload

import (
	"errors"
	"fmt"

	"serasi/node/casework"
)

// findableMatches returns the first maxDoubles cases of matches that by may find. It makes no cards,
// and reads no case beyond them.
func (cs *Cases) findableMatches(tx casework.Tx, by casework.Actor, matches []Match) (ids []casework.CaseID, err error) {
	for _, m := range matches {
		if len(ids) == maxDoubles {
			break
		}
		switch c, err := casework.CaseOf(tx, m.Case); {
		case errors.Is(err, casework.NotFound): // erased since
		case err != nil:
			return nil, fmt.Errorf("read a possible double: %w", err)
		case cs.cfg.Gate.Check(tx, by, casework.Find, &c) == nil:
			ids = append(ids, c.ID)
		}
	}
	return ids, nil
}
