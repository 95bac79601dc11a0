package caseparts

import (
	"fmt"
	"slices"

	"serasi/node/domain"
)

func CanLead(c domain.Colleague) bool {
	return slices.Contains(c.Roles, domain.Worker) || slices.Contains(c.Roles, domain.Supervisor)
}

// CaseAtVersion is the value of such a box. With the version, nobody takes away a case that a
// colleague assigned after the page was drawn.
func CaseAtVersion(id domain.CaseID, version uint64) string {
	return fmt.Sprintf("%s.%d", id, version)
}
