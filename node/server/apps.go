package server

import (
	"serasi/node/api/apigateway"
	"serasi/node/api/fhir"
	"serasi/node/api/hsds"
	"serasi/node/api/partnerapi"
	"serasi/node/api/staffapi"
	"serasi/node/api/webhook"
	"serasi/node/domain"
	"serasi/node/referrals/partnerapp"
	"serasi/node/web/i18n"
	"serasi/node/web/referrals/partnerappui"
	"serasi/node/web/referrals/webhookui"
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
	n.doors.add(staffapi.AppCalls(n.apps), partnerappui.Pages(n.apps, n.public.URL, webhookui.Part(n.webhooks)))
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
	n.doors.add(staffapi.WebhookCalls(n.webhooks), webhookui.Pages(n.webhooks))
	return inRoom("webhooks", err)
}

// openHSDS gives the directory as open data, in the words that the pages have for its codes.
func (n *Node) openHSDS() error {
	f := n.folder
	books, err := i18n.Open(f.Zone)
	n.doors.forPrograms(hsds.Door(hsds.Config{Balai: f.ID.Balai(), Roll: n.directory.Roll, Name: books[domain.Indonesian].Code, Clock: f.Clock}))
	return inRoom("hsds", err)
}

// forPrograms puts a door on the public port, before openGate.
func (d *doors) forPrograms(door apigateway.Door) { d.ofPrograms = append(d.ofPrograms, door) }

func (n *Node) openGate() error {
	f := n.folder
	n.doors.gate = apigateway.New(apigateway.Config{
		Apps: n.apps, Doors: n.doors.ofPrograms, Balai: f.ID.Balai(), Members: n.member, URL: n.public.URL, Clock: f.Clock, Log: f.Log,
	})
	return nil
}

// ProgramDoors are the doors for other people's programs, with all their routes.
func (n *Node) ProgramDoors() []apigateway.Door { return n.doors.gate.Doors() }
