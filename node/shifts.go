package node

import (
	"serasi/node/api"
	"serasi/node/internal/shift"
	"serasi/node/web/houses"
)

// openShifts builds the daily work of houses and courses.
func (n *Node) openShifts() error {
	n.shifts = shift.New(n.folder.Base(), n.cases)
	n.doors.add(api.ShiftCalls(n.shifts, n.cases, n.accounts), houses.Pages(n.shifts, n.cases, n.accounts))
	return nil
}
