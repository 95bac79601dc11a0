package monitor

import (
	"serasi/node/domain/data/stored"
	"serasi/node/domain/revocation"
)

// failedRevocations counts the revocations that this node has heard and could not carry out.
func (m *Monitor) failedRevocations() int {
	count, _ := stored.In(m.Folder.Guard().ViewImpersonal, revocation.CountFailed) // an unreadable store has a check of its own
	return count
}
