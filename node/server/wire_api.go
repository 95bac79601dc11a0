package server

import (
	"fmt"

	"serasi/node/api/apigateway"
	"serasi/node/api/fhir"
	"serasi/node/api/hsds"
	"serasi/node/api/partnerapi"
	"serasi/node/api/staffapi"
	"serasi/node/api/webhook"
	"serasi/node/domain"
	"serasi/node/server/monitor"
	"serasi/node/web/i18n"
	"serasi/node/web/referrals/webhookui"
)

// apiServices are those of node/api.
type apiServices struct {
	webhooks *webhook.Service
	gateway  *apigateway.Gateway
}

// openAPI opens the APIs for the programs of partners. Other balai can relay calls to them, so they are ready
// before the node joins the federation. The staff's REST API is built with the HTTP ports.
func (n *Node) openAPI() error {
	return runSteps(n.openWebhooks, n.openGateway)
}

func (n *Node) serveAPI() {
	n.serve(staffapi.WebhookCalls(n.webhooks), webhookui.Pages(webhookui.Deps{Webhooks: n.webhooks}))
}

// openWebhooks opens the event feed for the programs of partners, and the calls to them.
func (n *Node) openWebhooks() error {
	f := n.folder
	roots, err := f.Config.Roots()
	if err != nil {
		return fmt.Errorf("webhooks: %w", err)
	}
	allowed, _ := f.Config.AllowedWebhooks() // Config.Check has already refused a malformed list.
	n.webhooks, err = webhook.New(webhook.Config{
		Base:       f.Base(),
		Desk:       n.intake.Desk(),
		Callers:    n.apps.Callers,
		Notify:     n.accounts.Tell,
		Line:       webhook.SystemLine(allowed, roots, f.Config.Network().DialContext, f.Config.DialNamed),
		CrashPoint: f.Config.Point,
	})
	if err != nil {
		return fmt.Errorf("webhooks: %w", err)
	}
	n.register(n.webhooks)
	return nil
}

// openGateway lists the APIs of the public port, and puts the gateway that authenticates their callers before them.
func (n *Node) openGateway() error {
	f := n.folder
	texts, err := i18n.Open(f.Zone) // The open directory (HSDS) names its codes as the pages do.
	if err != nil {
		return fmt.Errorf("hsds: %w", err)
	}
	apis := []apigateway.API{
		partnerapi.API(partnerapi.Config{
			Balai:     f.ID.Balai(),
			Clock:     f.Clock,
			Desk:      n.intake.Desk(),
			Requests:  n.requests,
			Proposals: n.programmes,
			Directory: n.directory.Roll,
			Country:   n.national.Published,
		}),
		fhir.API(fhir.Config{Desk: n.intake.Desk(), Balai: f.ID.Balai(), Name: n.BalaiName, Zone: f.Zone, Clock: f.Clock}),
		fhir.TokenAPI(n.apps),
		n.webhooks.API(),
		hsds.API(hsds.Config{Balai: f.ID.Balai(), Roll: n.directory.Roll, Name: texts[domain.Indonesian].Code, Clock: f.Clock}),
	}
	n.gateway = apigateway.New(apigateway.Config{
		Apps: n.apps, APIs: apis, Balai: f.ID.Balai(), Members: n.member, URL: n.publicPort.URL, Clock: f.Clock, Log: f.Log,
	})
	return nil
}

// ProgramAPIs returns the APIs for the programs of partners, with all their routes.
func (n *Node) ProgramAPIs() []apigateway.API { return n.gateway.APIs() }

// newStaffAPI builds the staff's REST API from the calls that were given to serve.
func (n *Node) newStaffAPI() (*staffapi.API, error) {
	f := n.folder
	return staffapi.New(staffapi.Config{
		Features: n.calls,
		Access:   auth{n.accounts, f, n.monitor.Meter, n.staffPort, n.peerQueue},
		Imports:  n.imports,
		Node:     n.admin,
		Replays:  n.replays,
		Metrics:  n.monitor.Meter.Handler(n.monitor.Reading),
		Version:  f.Config.Version,
		Log:      f.Log,
		Clock:    f.Clock,

		UnitName: f.Config.UnitName,
		Damaged:  f.DamagedCases,
		Majority: monitor.Majority(n.monitor),
		Zone:     f.Zone.String(),
	})
}
