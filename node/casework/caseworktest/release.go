package caseworktest

import (
	"time"

	"serasi/node/casework"
	"serasi/node/casework/standing"
)

// Release lets a test take the file of a case, however its person stands. It is zero for an unknown case.
func Release(tx casework.Tx, id casework.CaseID) standing.Release {
	r, _ := standing.MayLeave(tx, id, standing.ThePerson(), time.Time{})
	return r
}
