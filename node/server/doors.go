package server

import (
	"fmt"
	"net/http"
	"strings"

	"serasi/node/api/apigateway"
	"serasi/node/api/staffapi"
	"serasi/node/platform/access"
	"serasi/node/server/backup"
	"serasi/node/server/monitor"
	"serasi/node/web"
	"serasi/node/web/admin/accountui"
	"serasi/node/web/admin/clusterui"
	"serasi/node/web/care/careui"
	"serasi/node/web/care/workshopui"
	"serasi/node/web/cases/assessmentui"
	"serasi/node/web/cases/casefileui"
	"serasi/node/web/cases/familyui"
	"serasi/node/web/cases/letterui"
	"serasi/node/web/cases/privacyui"
	"serasi/node/web/handbook/helpui"
	"serasi/node/web/office/formeditui"
	"serasi/node/web/office/frontdeskui"
	"serasi/node/web/office/importexportui"
	"serasi/node/web/office/publicrequestui"
	"serasi/node/web/office/reportui"
	"serasi/node/web/office/tasklistui"
	"serasi/node/web/referrals/directoryui"
	"serasi/node/web/referrals/handoffui"
	"serasi/node/web/referrals/partnerui"
)

// doors is what a node keeps of REST and the pages.
type doors struct {
	calls    []staffapi.Calls
	sections []web.Section
	site     *web.Site

	ofPrograms []apigateway.Door
	gate       *apigateway.Gate
}

// add is the one way to serve a feature: its REST calls, and its pages if it has any.
func (d *doors) add(calls staffapi.Calls, pages ...web.Section) {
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
	n.public.Pages = count("public", n.afterPeers(n.doors.gate.Before(pages.PublicHandler())))
	staff := route(count("api", rest.Handler()), pages.WithTraining(count("pages", pages.Handler())))
	return n.people.Open(n.folder, n.once, n.afterPeers(staff), pages.Stop)
}

// addAreas serves the areas that use several services, once all are open. A feature whose calls and
// pages use only its own service is added where that service is opened.
func (n *Node) addAreas(ops operations) {
	forms, care, logins := n.cases.Forms(), n.cases.Care(), n.accounts.Sessions()
	admin := console{ops, n.folder, n.member}
	n.doors.add(staffapi.AccountCalls(n.privacy, logins), accountui.Pages(n.cases, n.privacy, logins))
	n.doors.add(staffapi.PrivacyCalls(n.cases, n.privacy, ops.auditTrail), privacyui.Pages(n.cases, n.privacy, n.partners, n.wishes))
	n.doors.add(staffapi.CaseCalls(n.cases, n.exchange, n.waits),
		casefileui.Pages(n.cases, forms, care, n.privacy, n.waits, n.directory, n.partners, n.letters, n.proposals, n.reports))
	n.doors.add(staffapi.CaseListCalls(n.lists), frontdeskui.ListPages(n.lists, n.cases, n.waits, n.directory, n.requests, n.exchange))
	n.doors.add(staffapi.FormCalls(forms), assessmentui.Pages(n.cases, forms, care, n.privacy))
	n.doors.add(staffapi.FormDraftCalls(n.editor), formeditui.Pages(n.editor, forms))
	n.doors.add(staffapi.CounterCalls(n.counter),
		frontdeskui.Pages(n.cases, forms, n.waits, n.directory, n.partners, n.requests, n.counter, n.reports))
	n.doors.add(staffapi.CareCalls(n.cases, forms, care, n.letters, n.waits),
		careui.Pages(n.cases, forms, care, n.privacy, n.waits, n.handoffs, n.directory, n.letters, n.proposals))
	n.doors.add(staffapi.FamilyCalls(n.cases, care, n.requests), familyui.Pages(n.cases, care, n.privacy, n.partners, n.requests))
	n.doors.add(staffapi.DayCalls(n.waits),
		tasklistui.Pages(n.cases, care, n.waits, n.directory, n.letters, n.reports, n.fieldwork, admin),
		helpui.Pages(n.district, n.letters))
	n.doors.add(staffapi.WorkshopCalls(n.workshop), workshopui.Pages(n.cases, care, n.directory, n.workshop))
	n.doors.add(staffapi.HandoffCalls(n.handoffs, n.waits),
		handoffui.Pages(n.cases, care, n.waits, n.handoffs, n.directory, n.partners, n.letters))
	n.doors.add(staffapi.OpenHandoffCalls(n.handoffs), handoffui.AdminPages(n.handoffs))
	n.doors.add(staffapi.DirectoryCalls(n.directory), directoryui.Pages(n.directory, n.requests))
	n.doors.add(staffapi.PartnerCalls(n.partners, n.district),
		partnerui.Pages(n.cases, n.directory, n.partners, n.district, n.requests, n.exchange))
	n.doors.add(staffapi.LetterCalls(n.letters, n.proposals),
		letterui.Pages(n.cases, care, n.privacy, n.waits, n.handoffs, n.partners, n.letters, n.proposals))
	n.doors.add(staffapi.MemberCalls(n.member, n.member, n.member), clusterui.Pages(n.privacy, admin, n.handoffs))
	n.doors.add(staffapi.ReportCalls(n.reports, n.exchange), reportui.Pages(n.privacy, n.reports))
	n.doors.add(staffapi.RequestCalls(n.handoffs, n.directory, n.partners, n.district, n.reports, n.requests, n.waits),
		publicrequestui.Pages(n.cases, n.waits, n.handoffs, n.directory, n.partners, n.district, n.requests, n.reports))
	n.doors.add(staffapi.ImportCalls(n.exchange), importexportui.Pages(n.cases, n.privacy, n.exchange))
	n.doors.add(staffapi.TrainingCalls(n.training))
	n.doors.add(staffapi.CertificateCalls(n.people.Certificates))
	n.doors.add(staffapi.RecoveryKeyCalls(n.backups))
}

// operations is what both doors offer to whoever runs the node.
type operations struct {
	*monitor.Monitor
	*backup.Keeper
	*monitor.LogTail
	auditTrail
}

func (n *Node) restDoor(ops operations) (*staffapi.API, error) {
	f := n.folder
	return staffapi.New(staffapi.Config{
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
		Zone:     f.Zone.String(),

		HasLocalProxy: f.Config.HasLocalProxy(),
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
		News:        tasklistui.News(n.waits, func() uint64 { return f.DB.Stats().Updates }),
		People:      n.privacy,
		Handoffs:    n.handoffs,
		Workshop:    workshopui.ForMenu(n.workshop),
		Imports:     n.exchange,
		Waits:       tasklistui.Tasks(n.waits),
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
		case strings.HasPrefix(p, "/api/"), isHealthCheck(p):
			rest.ServeHTTP(w, r)
		default:
			pages.ServeHTTP(w, r)
		}
	})
}
