package caseparts

import (
	"fmt"
	"slices"

	"serasi/node/casework"
)

func CanLead(c casework.Colleague) bool {
	return slices.Contains(c.Roles, casework.Worker) || slices.Contains(c.Roles, casework.Supervisor)
}

// CaseAtVersion is the value of such a box. With the version, nobody takes away a case that a
// colleague assigned after the page was drawn.
func CaseAtVersion(id casework.CaseID, version uint64) string {
	return fmt.Sprintf("%s.%d", id, version)
}
