package node

import (
	"serasi/node/api"
	"serasi/node/casework"
	"serasi/node/doorway"
	"serasi/node/fhir"
	"serasi/node/hsds"
	"serasi/node/partnerapi"
	"serasi/node/partnerapp"
	"serasi/node/web/apps"
	"serasi/node/web/webhooks"
	"serasi/node/web/words"
	"serasi/node/webhook"
)

// openApps builds the programs of partners, and the doors by which they come in.
func (n *Node) openApps() (err error) {
	n.apps, err = partnerapp.New(partnerapp.Config{Base: n.folder.Base(), Desk: n.district.Desk()})
	if err != nil {
		return inRoom("apps", err)
	}
	if err := n.openWebhooks(); err != nil {
		return err
	}
	n.doors.add(api.AppCalls(n.apps), apps.Pages(n.apps, n.public.URL, webhooks.Part(n.webhooks)))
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
		Desk: n.district.Desk(), Balai: n.folder.ID.Balai(), Name: n.BalaiName, Zone: n.folder.Zone, Clock: n.folder.Clock,
	}))
	n.doors.forPrograms(fhir.TokenDoor(n.apps))
	n.doors.forPrograms(n.webhooks.Door())
	return nil
}

// openWebhooks builds the feed and the calls to the programs of partners.
func (n *Node) openWebhooks() error {
	f := n.folder
	roots, err := f.Config.Roots()
	if err != nil {
		return inRoom("webhooks", err)
	}
	allowed, _ := f.Config.AllowedWebhooks() // Config.Check has passed
	n.webhooks, err = webhook.New(webhook.Config{
		Base:    f.Base(),
		Desk:    n.district.Desk(),
		Callers: n.apps.Callers,
		Tell:    n.accounts.Tell,
		Line:    webhook.SystemLine(allowed, roots, f.Config.Network().DialContext, f.Config.DialNamed),
		Point:   f.Config.Point,
	})
	n.doors.add(api.WebhookCalls(n.webhooks), webhooks.Pages(n.webhooks))
	return inRoom("webhooks", err)
}

// openHSDS gives the directory as open data, in the words that the pages have for its codes.
func (n *Node) openHSDS() error {
	f := n.folder
	books, err := words.Open(f.Zone)
	n.doors.forPrograms(hsds.Door(hsds.Config{Balai: f.ID.Balai(), Roll: n.directory.Roll, Name: books[casework.Indonesian].Code, Clock: f.Clock}))
	return inRoom("hsds", err)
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
