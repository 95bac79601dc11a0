package node

import (
	"serasi/node/api"
	"serasi/node/doorway"
	"serasi/node/fhir"
	"serasi/node/folder"
	"serasi/node/partnerapi"
	"serasi/node/partnerapp"
	"serasi/node/web/apps"
)

// openApps builds the programs of partners, and the doors by which they come in.
func (n *Node) openApps() (err error) {
	n.apps, err = partnerapp.New(partnerapp.Config{Base: n.folder.Base(), Desk: n.district.Desk()})
	if err != nil {
		return inRoom("apps", err)
	}
	n.doors.add(api.AppCalls(n.apps), apps.Pages(n.apps, n.public.URL))
	n.doors.forPrograms(partnerapi.Door(partnerapi.Config{
		Balai:     n.folder.ID.Balai(),
		Clock:     n.folder.Clock,
		Desk:      n.district.Desk(),
		Requests:  n.requests,
		Proposals: n.proposals,
		Directory: n.directory.Roll,
		Country:   n.national.Published,
	}))
	n.doors.forPrograms(fhir.Door(fhir.Config{
		Desk: n.district.Desk(), Balai: n.folder.ID.Balai(), Name: folder.BalaiName(n.folder.ID.Balai()), Zone: n.folder.Zone, Clock: n.folder.Clock,
	}))
	return nil
}

// forPrograms puts a door on the public port, before openGate.
func (d *doors) forPrograms(door doorway.Door) { d.ofPrograms = append(d.ofPrograms, door) }

func (n *Node) openGate() error {
	f := n.folder
	n.doors.gate = doorway.New(doorway.Config{
		Apps: n.apps, Doors: n.doors.ofPrograms, Balai: f.ID.Balai(), Members: n.member, URL: n.public.URL, Clock: f.Clock, Log: f.Log,
	})
	return nil
}

// ProgramDoors are the doors for other people's programs, with all their routes.
func (n *Node) ProgramDoors() []doorway.Door { return n.doors.gate.Doors() }
