package server

import (
	"serasi/node/platform/access"
	"serasi/node/server/monitor"
	"serasi/node/web"
	"serasi/node/web/care/workshopui"
	"serasi/node/web/handbook/helpui"
	"serasi/node/web/office/tasklistui"
)

// webServices are those of node/web. The pages of a feature are wired with the feature.
type webServices struct {
	changes *web.Changes
	site    *web.Site
}

// openWeb starts to follow the changes to the store, so that open pages can tell when they are out of date.
func (n *Node) openWeb() error {
	n.changes = web.NewChanges()
	n.folder.DB.Watch(n.changes.Wrote)
	return nil
}

// serveWeb adds the handbook, which has no REST calls.
func (n *Node) serveWeb() {
	n.sections = append(n.sections, helpui.Pages(helpui.Deps{Intake: n.intake, Letters: n.letters}))
}

// Routes returns the pages that the node serves, at both ports.
func (n *Node) Routes() []web.Route { return n.site.Routes() }

// newSite builds the pages from the sections that were given to serve.
func (n *Node) newSite() (*web.Site, error) {
	f := n.folder
	return web.New(web.Config{
		Changes:     n.changes,
		Sessions:    n.pageSessions(),
		Training:    n.training,
		Practice:    n.ground != nil,
		Demo:        f.Config.IsDemo(),
		StartPage:   demoStartPage(f.Config),
		Behind:      n.peerBackups.IsBehind,
		Replaced:    n.member.IsReplaced,
		Damaged:     f.DamagedCases,
		NoMajority:  monitor.NoMajority(n.monitor),
		Certificate: n.staffPort.Certificates.State,
		Cases:       n.cases,
		Sections:    n.sections,
		News:        tasklistui.News(n.tasks, func() uint64 { return f.DB.Stats().Updates }),
		People:      n.accounts,
		Handoffs:    n.handoffs,
		Workshop:    workshopui.ForMenu(n.workshop),
		Imports:     n.imports,
		TaskIndex:   tasklistui.Tasks(n.tasks),
		Once:        n.replays,
		Allowed:     f.Authorizer().Ever,
		NeedsStepUp: access.NeedsStepUp,
		Secret:      f.DB.Secret,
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
