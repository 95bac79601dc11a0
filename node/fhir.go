package node

import (
	"serasi/node/fhir"
	"serasi/node/folder"
)

// openFHIR lets the programs of hospitals refer.
func (n *Node) openFHIR() error {
	f := n.folder
	n.doors.forPrograms(fhir.Door(fhir.Config{
		Desk: n.district.Desk(), Balai: f.ID.Balai(), Name: folder.BalaiName(f.ID.Balai()), Zone: f.Zone, Clock: f.Clock,
	}))
	return nil
}
