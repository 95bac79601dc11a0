package clusterui

import (
	"cmp"
	"slices"
	"strconv"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/healthparts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

const watchingPath = paths.ClusterHealth + "/kabar"

func watchRoutes(r router) {
	r.Page("GET "+paths.ClusterHealth, (*pageRequest).watchPage, "watch listHealthEvents listOpenHandoffs", access.Watch)
	r.Page("GET "+paths.ClusterHealth+"/{balai}", (*pageRequest).watchedPage, "watch listOpenHandoffs", access.Watch)
	r.Page("GET "+watchingPath, web.Unfilled((*pageRequest).showWatching), "getWatching", access.Watch)
	r.Page("POST "+watchingPath, (*pageRequest).saveWatching, "setWatching", access.Watch)
	r.Page("GET "+historyPath, (*pageRequest).historyPage, "listHealthEvents", access.Watch)
	r.Page("GET "+hoursPath, web.Unfilled((*pageRequest).showHours), web.OnlyForm, domain.ManageNode)
	r.Page("POST "+hoursPath, (*pageRequest).saveHours, "setServerHours", domain.ManageNode)
	r.Page("GET "+maintenancePath, web.Unfilled((*pageRequest).showMaintenance), web.OnlyForm, domain.ManageNode)
	r.Page("POST "+maintenancePath, (*pageRequest).saveMaintenance, "setMaintenance", domain.ManageNode)
}

// watch is how all balai are, in the visitor's language.
func (v *pageRequest) watch() (health.ClusterHealth, error) {
	w, err := v.Admin.Watch(v.Ctx, v.By)
	return healthparts.WatchFor(v.PageRequest, w), err
}

// watchProps are those of a page that follows the federation. With ?tiap=30 it also loads itself anew, which keeps
// the session of a screen on the wall alive.
func (v *pageRequest) watchProps(w health.ClusterHealth) ui.PageProps {
	p := ui.PageProps{Title: v.T("watch.title"), State: stateOf(w), OwnHead: true}
	if v.Query("tiap") == "30" {
		p.Again = 30
	}
	return p
}

func (v *pageRequest) watchPage() error {
	stamper := web.NewStamper(v.PageRequest)
	w, err := v.watch()
	if err != nil {
		return err
	}
	timeline, err := v.timeline(w, "", 1)
	if err != nil {
		return err
	}
	return v.Show(v.watchProps(w), v.keptCurrent(stamper, w, watchBody(v, v.overviewOf(w), timeline)))
}

// watchedPage is one balai. Of this one, whoever runs its node also sees what only the node itself knows.
func (v *pageRequest) watchedPage() error {
	stamper := web.NewStamper(v.PageRequest)
	w, err := v.watch()
	b, found := w.Of(domain.BalaiCode(v.Part("balai")))
	if err == nil && !found {
		err = domain.NotFound.Because("there is no such balai")
	}
	var own *ownNode
	if err == nil && b.Balai == w.Balai && v.May(domain.ManageNode) {
		own = &ownNode{}
		if own.Checkup, err = v.Admin.CheckupAsAdmin(v.Ctx, v.By); err == nil {
			own.report, own.Checkup = own.Report(v.Lang, v.Zone), healthparts.CheckupFor(v.PageRequest, own.Checkup)
		}
	}
	if err != nil {
		return err
	}
	p := v.watchProps(w)
	p.Title += ": " + b.Name
	return v.Show(p, v.keptCurrent(stamper, w, watchedBody(v, v.overviewOf(w), b, own)))
}

type ownNode struct {
	health.Checkup
	report string // to send to whoever helps
}

func (v *pageRequest) showWatching(f *ui.Form) error {
	w, err := v.watch()
	chosen, also := v.Admin.Watching(v.Ctx, v.By)
	alerts, too := v.Accounts.Alerts(v.Ctx, v.By)
	if err = cmp.Or(err, also, too); err != nil {
		return err
	}
	all := sliceutil.Map(w.Balais, func(b health.MemberHealth) ui.Option {
		return ui.Option{Value: string(b.Balai), Label: i18n.Dotted(b.Name, b.Town)}
	})
	if !f.Bad() {
		ui.Fill(f, chosen, "balai")
		f.Set("all", strconv.FormatBool(chosen.All))
	}
	slices.SortFunc(all, func(a, b ui.Option) int { return cmp.Compare(a.Label, b.Label) })
	return v.Show(ui.PageProps{Title: v.T("watch.tell"), Lead: v.T("watch.tell.lead"), Form: f}, watchingBody(v, f, all, alerts))
}

func (v *pageRequest) saveWatching() error {
	f := v.Form()
	chosen := access.Watching{All: f.Has("all", "true"), Balai: ui.Chosen[domain.BalaiCode](f, "balai")}
	_, err := v.Admin.SetWatching(v.Ctx, v.By, chosen)
	return v.Finish(f, err, v.showWatching, paths.ClusterHealth, v.T("watch.tell.saved"))
}

// conditionHeading calls a balai well only if its readiness list holds.
func (v *pageRequest) conditionHeading(b health.MemberHealth) string {
	if b.Condition == health.Well && !b.IsReady() {
		return v.T("readiness.unproven", "balai", b.Name)
	}
	return v.T("watch.is."+string(b.Condition), "balai", b.Name)
}
