package node

import (
	"serasi/node/folder"
	"serasi/node/workshop"
)

func (n *Node) openWorkshop() (err error) {
	f := n.folder
	n.workshop, err = workshop.New(workshop.Config{
		Self:    f.ID.Balai(),
		Guard:   f.Guard(),
		Cases:   n.cases,
		Courier: n.courier,
		Shred:   f.DB.Shred,
		NewID:   folder.NewID,
		Clock:   f.Clock,
		Zone:    f.Zone,
		Log:     f.Log,

		ClockHolds: n.member.LedgerBearsClockOut,
	})
	if err != nil {
		return err
	}
	f.DB.Watch(n.workshop.Wrote)
	n.directory.AddSource(n.workshop.Describe)
	return nil
}
