package node

import (
	"fmt"
	"net/http"
	"strings"

	"serasi/node/access"
	"serasi/node/api"
	"serasi/node/backup"
	"serasi/node/doorway"
	"serasi/node/monitor"
	"serasi/node/web"
	"serasi/node/web/accounts"
	"serasi/node/web/assessments"
	"serasi/node/web/casecare"
	"serasi/node/web/casefile"
	"serasi/node/web/centres"
	"serasi/node/web/family"
	"serasi/node/web/formeditor"
	"serasi/node/web/frontdesk"
	"serasi/node/web/help"
	"serasi/node/web/imports"
	"serasi/node/web/letters"
	"serasi/node/web/nodeadmin"
	"serasi/node/web/partners"
	"serasi/node/web/privacy"
	"serasi/node/web/referrals"
	"serasi/node/web/reports"
	"serasi/node/web/requests"
	"serasi/node/web/today"
	"serasi/node/web/workshops"
)

// doors is what a node keeps of REST and the pages.
type doors struct {
	calls    []api.Calls
	sections []web.Section
	site     *web.Site

	ofPrograms []doorway.Door
	gate       *doorway.Gate
}

// add is the one way to serve a feature: its REST calls, and its pages if it has any.
func (d *doors) add(calls api.Calls, pages ...web.Section) {
	d.calls, d.sections = append(d.calls, calls), append(d.sections, pages...)
}

// Routes are the pages that the node serves, at both ports.
func (n *Node) Routes() []web.Route { return n.doors.site.Routes() }

// openDoors puts REST and the pages on the staff's port, and the public pages on theirs.
func (n *Node) openDoors() error {
	n.folder.WriteToken()
	ops := operations{n.monitor, n.backups, n.tail, auditTrail{n.folder, n.member}}
	n.addAreas(ops)
	rest, err := n.restDoor(ops)
	if err != nil {
		return fmt.Errorf("the people's port: %w", err)
	}
	pages, err := n.pagesDoor()
	if err != nil {
		return fmt.Errorf("the people's port: pages: %w", err)
	}
	n.doors.site = pages
	if n.ground != nil { // the real node passes requests on to it
		n.ground.pages = pages
		return nil
	}
	count := n.monitor.Meter.CountRequests
	n.public.Pages = count("public", n.doors.gate.Before(pages.PublicHandler()))
	return n.people.Open(n.folder, n.once, route(count("api", rest.Handler()), pages.WithTraining(count("pages", pages.Handler()))), pages.Stop)
}

// addAreas serves the areas that use several services, once all are open. A feature whose calls and
// pages use only its own service is added where that service is opened.
func (n *Node) addAreas(ops operations) {
	forms, care, logins := n.cases.Forms(), n.cases.Care(), n.accounts.Sessions()
	admin := console{ops, n.folder, n.member}
	n.doors.add(api.AccountCalls(n.privacy, logins), accounts.Pages(n.cases, n.privacy, logins))
	n.doors.add(api.PrivacyCalls(n.cases, n.privacy, ops.auditTrail), privacy.Pages(n.cases, n.privacy, n.partners, n.wishes))
	n.doors.add(api.CaseCalls(n.cases, n.exchange, n.waits),
		casefile.Pages(n.cases, forms, care, n.privacy, n.waits, n.directory, n.partners, n.letters, n.proposals, n.reports))
	n.doors.add(api.CaseListCalls(n.lists), frontdesk.ListPages(n.lists, n.cases, n.waits, n.directory, n.requests, n.exchange))
	n.doors.add(api.FormCalls(forms), assessments.Pages(n.cases, forms, care, n.privacy))
	n.doors.add(api.FormDraftCalls(n.editor), formeditor.Pages(n.editor, forms))
	n.doors.add(api.CounterCalls(n.counter),
		frontdesk.Pages(n.cases, forms, n.waits, n.directory, n.partners, n.requests, n.counter, n.reports))
	n.doors.add(api.CareCalls(n.cases, forms, care, n.letters, n.waits),
		casecare.Pages(n.cases, forms, care, n.privacy, n.waits, n.handoffs, n.directory, n.letters, n.proposals))
	n.doors.add(api.FamilyCalls(n.cases, care, n.requests), family.Pages(n.cases, care, n.privacy, n.partners, n.requests))
	n.doors.add(api.DayCalls(n.waits),
		today.Pages(n.cases, care, n.waits, n.directory, n.letters, n.reports, n.fieldwork, admin),
		help.Pages(n.district, n.letters))
	n.doors.add(api.WorkshopCalls(n.workshop), workshops.Pages(n.cases, care, n.directory, n.workshop))
	n.doors.add(api.HandoffCalls(n.handoffs, n.waits),
		referrals.Pages(n.cases, care, n.waits, n.handoffs, n.directory, n.partners, n.letters))
	n.doors.add(api.OpenHandoffCalls(n.handoffs), referrals.AdminPages(n.handoffs))
	n.doors.add(api.DirectoryCalls(n.directory), centres.Pages(n.directory, n.requests))
	n.doors.add(api.PartnerCalls(n.partners, n.district),
		partners.Pages(n.cases, n.directory, n.partners, n.district, n.requests, n.exchange))
	n.doors.add(api.LetterCalls(n.letters, n.proposals),
		letters.Pages(n.cases, care, n.privacy, n.waits, n.handoffs, n.partners, n.letters, n.proposals))
	n.doors.add(api.MemberCalls(n.member, n.member, n.member), nodeadmin.PagesWith(n.privacy, admin, n.handoffs))
	n.doors.add(api.ReportCalls(n.reports, n.exchange), reports.Pages(n.privacy, n.reports))
	n.doors.add(api.RequestCalls(n.handoffs, n.directory, n.partners, n.district, n.reports, n.requests, n.waits),
		requests.Pages(n.cases, n.waits, n.handoffs, n.directory, n.partners, n.district, n.requests, n.reports))
	n.doors.add(api.ImportCalls(n.exchange), imports.Pages(n.cases, n.privacy, n.exchange))
	n.doors.add(api.TrainingCalls(n.training))
	n.doors.add(api.CertificateCalls(n.people.Certificates))
	n.doors.add(api.RecoveryKeyCalls(n.backups))
}

// operations is what both doors offer to whoever runs the node.
type operations struct {
	*monitor.Monitor
	*backup.Keeper
	*monitor.LogTail
	auditTrail
}

func (n *Node) restDoor(ops operations) (*api.API, error) {
	f := n.folder
	return api.New(api.Config{
		Rooms:   n.doors.calls,
		Access:  auth{n.accounts, f, n.monitor.Meter, n.people, n.courier},
		Imports: n.exchange,
		Node:    ops,
		Replays: n.once,
		Metrics: n.monitor.Meter.Handler(n.monitor.Reading),
		Version: f.Config.Version,
		Log:     f.Log,
		Clock:   f.Clock,

		UnitName: f.Config.UnitName,
		Damaged:  f.DamagedCases,
		Majority: monitor.Majority(n.monitor),
		Zone:     f.ID.Zone,
	})
}

func (n *Node) pagesDoor() (*web.Site, error) {
	f := n.folder
	return web.New(web.Config{
		Changes:     n.changes,
		Sessions:    n.pageSessions(),
		Training:    n.training,
		Practice:    n.ground != nil,
		Demo:        f.Config.IsDemo(),
		StartPage:   demoStartPage(f.Config),
		Behind:      n.keeping.IsBehind,
		Replaced:    n.member.IsReplaced,
		Damaged:     f.DamagedCases,
		NoMajority:  monitor.NoMajority(n.monitor),
		Certificate: n.people.Certificates.State,
		Cases:       n.cases,
		Sections:    n.doors.sections,
		News:        today.News(n.waits, func() uint64 { return f.DB.Stats().Updates }),
		People:      n.privacy,
		Handoffs:    n.handoffs,
		Workshop:    workshops.ForMenu(n.workshop),
		Imports:     n.exchange,
		Waits:       today.Tasks(n.waits),
		Once:        n.once,
		Allowed:     f.Gate().Ever,
		NeedsStepUp: access.NeedsStepUp,
		Balai:       f.ID.Balai(),
		Names:       &f.Names,
		Zone:        f.Zone,
		Secure:      !f.Config.InsecureHTTP || f.Config.PeopleURL != "",
		HSTS:        f.Config.HSTS,
		UnitName:    f.Config.UnitName,
		Version:     f.Config.Version,
		Clock:       f.Clock,
		Log:         f.Log,

		OtherMembers: n.directory.OtherMembers,
	})
}

// route sends programs to the REST door and people to the pages.
func route(rest, pages http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch p := r.URL.Path; {
		case strings.HasPrefix(p, "/api/"), p == "/healthz", p == "/readyz", p == "/metrics":
			rest.ServeHTTP(w, r)
		default:
			pages.ServeHTTP(w, r)
		}
	})
}
