package web

import (
	"cmp"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/web/handbook"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

// A menuEntry is a section of the site.
type menuEntry struct {
	href  string
	words string   // id of its label
	under []string // other addresses that belong to it
}

var (
	toToday   = &menuEntry{"/", "today.title", nil}
	toCounter = &menuEntry{"/loket", "counter.title", nil}
	toCases   = &menuEntry{"/kasus", "find.title", []string{"/usulan"}}
	toInbox   = &menuEntry{paths.Inbox, "menu.inbox", []string{paths.Requests, "/kiriman", "/pengaduan"}}
	toBeds    = &menuEntry{"/hunian", "care.board", []string{paths.Houses}}
	toOthers  = &menuEntry{"/direktori", "menu.others", []string{
		"/mitra", "/rujukan", "/antrean", paths.Notices, paths.Questions, paths.Flows,
	}}
	toActivities = &menuEntry{"", "menu.activities", []string{"/bengkel", "/kursus", "/penjangkauan"}}
	toReports    = &menuEntry{"/laporan", "report.nav", []string{NationalPath, paths.Answers}}
	toOwnReport  = &menuEntry{"/laporan/saya", "report.mine.nav", nil}
	toSettings   = &menuEntry{settingsPath, "settings.title", nil}
	toLetters    = &menuEntry{"/surat", "letter.nav", nil}
	toDispatch   = &menuEntry{paths.Dispatch, "letter.nav", nil}
	toOwnPeople  = &menuEntry{paths.Assisted, "assist.nav", []string{paths.FieldVisit, paths.Houses, paths.GroupSession}}
	toWatch      = &menuEntry{paths.ClusterHealth, "watch.title", []string{"/konsensus", "/jejak", paths.Flows}}
	toNational   = &menuEntry{NationalPath, "national.nav", nil}
	toAnswers    = &menuEntry{paths.Answers, "answers.nav", nil}
	toMembers    = &menuEntry{"/anggota", "console.fellows", nil}
	toUsers      = &menuEntry{"/pengguna", "user.nav", nil}
	toPrivacy    = &menuEntry{"/privasi", "privacy.nav", nil}
)

// mostOnTop is how many entries stand in the top line. What a role has beyond them hangs under one's name.
const mostOnTop = 6

// menuOf is the menu of a role, the most needed first. Any other page is reached from where its work arises.
func menuOf(role domain.Role, mode domain.Mode) []*menuEntry {
	inside := []*menuEntry{toBeds, toOthers}
	if mode == domain.SRP { // such a balai informs and refers: its day is spent at the door
		inside = []*menuEntry{toCounter, toOthers}
	}
	switch role {
	case domain.Head:
		return []*menuEntry{toToday, toCases, toInbox, toOthers, toReports, toSettings, toLetters}
	case domain.Supervisor:
		return slices.Concat([]*menuEntry{toToday, toCases, toInbox}, inside, []*menuEntry{toReports, toSettings})
	case domain.Worker:
		return slices.Concat([]*menuEntry{toToday, toCases, toInbox}, inside, []*menuEntry{toActivities, toOwnReport})
	case domain.FrontDesk:
		return []*menuEntry{toToday, toCounter, toCases, toInbox, toOthers, toOwnReport}
	case domain.AdminIT:
		return []*menuEntry{toToday, toWatch, toMembers, toUsers, toSettings}
	case domain.Auditor, domain.DPO:
		return []*menuEntry{toToday, toPrivacy, toReports, toInbox}
	case staffing.Watcher:
		return []*menuEntry{toWatch}
	case staffing.Ministry:
		return []*menuEntry{toNational, toAnswers, toOthers}
	case staffing.Secretariat:
		return []*menuEntry{toToday, toDispatch}
	}
	return []*menuEntry{toToday, toOwnPeople, toActivities, toOwnReport}
}

// Activities are the pages behind Kegiatan that the balai has and the visitor may open, and the one that is open.
func (v *PageRequest) Activities(has caseload.Facilities) (tabs []ui.Tab) {
	instructs := slices.Contains(v.By.Roles, staffing.Instructor) // somebody has to enter the first course
	for i, kept := range []bool{v.site.cfg.Workshop.MakesAnything(v.Ctx, v.By), has.Courses || instructs, has.Outreach} {
		href := toActivities.under[i]
		if here := v.Request.URL.Path == href; (kept || here) && v.Opens(href) {
			tabs = append(tabs, ui.Tab{Href: href, Label: v.T([]string{"workshop.title", "course.title", "trip.title"}[i]), Current: here})
		}
	}
	return tabs
}

// drawMenu fills in the top line, what hangs under the visitor's name, and the tabs of Kegiatan.
func (v *PageRequest) drawMenu(p *ui.PageProps) {
	has, err := v.site.cfg.Cases.Facilities()
	v.WarnIf(err, "what the balai has could not be read")
	activities := v.Activities(has)
	if len(activities) > 1 && slices.ContainsFunc(activities, func(t ui.Tab) bool { return t.Current }) {
		p.Tabs = activities
	}
	var entries []*menuEntry
	for _, role := range v.By.Roles {
		for _, e := range menuOf(role, has.Mode) {
			lacking := e == toBeds && !has.Beds || e == toActivities && len(activities) == 0 || e == toDispatch && !v.OnlyDispatches()
			if !lacking && !slices.Contains(entries, e) && (e == toActivities || v.Opens(e.href)) {
				entries = append(entries, e)
			}
		}
	}
	items := v.menuItems(entries, activities)
	onTop := min(len(items), mostOnTop)
	p.Nav, p.Own = items[:onTop], append(items[onTop:], v.ownMenu(p.Here)...)
}

// InMenu reports whether the menu of one of the visitor's roles has a page, or the section that it belongs to.
func (v *PageRequest) InMenu(href string, has caseload.Facilities) bool {
	leadsThere := func(e *menuEntry) bool {
		return e.href == href && (e != toBeds || has.Beds) || e == toActivities && slices.Contains(e.under, href)
	}
	return slices.ContainsFunc(v.By.Roles, func(role domain.Role) bool { return slices.ContainsFunc(menuOf(role, has.Mode), leadsThere) })
}

// menuItems marks the entry whose address is nearest to that of this page.
func (v *PageRequest) menuItems(entries []*menuEntry, activities []ui.Tab) (items []ui.NavItem) {
	nearest, length, here := -1, 0, cmp.Or(v.MenuPath, v.Request.URL.Path)
	for i, e := range entries {
		item := ui.NavItem{Href: e.href, Label: v.T(e.words)}
		switch e {
		case toActivities:
			item.Href = activities[0].Href
		case toInbox:
			news, err := v.site.cfg.News.Now(v.Ctx, v.By)
			v.WarnIf(err, "what waits could not be counted")
			item.Count, item.Live = news.Inbox, true
		}
		for _, path := range append(v.settingsUnder(e), item.Href) {
			if len(path) > length && (here == path || strings.HasPrefix(here, path+"/")) {
				nearest, length = i, len(path)
			}
		}
		items = append(items, item)
	}
	if nearest >= 0 {
		items[nearest].Current = true
	}
	return items
}

func (v *PageRequest) ownMenu(here string) []ui.NavItem {
	own := []ui.NavItem{{Href: "/akun", Label: v.T("account.nav")}, {Href: ui.LookHref(here), Label: v.T("ui.look")}}
	if t := v.site.cfg.Training; t != nil && (v.Practice || v.May(access.RunTraining) || t.IsOn()) {
		own = append(own, ui.NavItem{Href: trainingPath, Label: v.T("training.nav")})
	}
	return append(own, ui.NavItem{Href: "/bantuan", Label: v.T("ui.help")})
}

func (v *PageRequest) OnlyDispatches() bool {
	return v.May(domain.KeepLetters) && !v.May(domain.ReadCase)
}

// ShowAmongOthers shows a page of the section Balai lain under its tabs.
func (v *PageRequest) ShowAmongOthers(p ui.PageProps, body templ.Component) error {
	for _, tab := range []struct {
		href, label string
		right       domain.Action
	}{
		{"/direktori", "others.directory", access.ReadDirectory},
		{paths.SentList, "inbox.title.out", domain.PrepareAnswer},
		{paths.Questions, "others.questions", domain.PrepareAnswer},
		{paths.Notices, "tracing.board.tab", domain.Find},
		{"/mitra", "partner.title", domain.Find},
		{"/direktori/lks", "others.institutions", access.ReadDirectory},
		{paths.Flows, "flows.title", access.CountHandoffs},
		{paths.OpenHandoffs, "delay.list", access.Watch},
		{"/antrean", "queue.title", domain.ReadStatus},
	} {
		if v.May(tab.right) {
			p.Tabs = append(p.Tabs, ui.Tab{Href: tab.href, Label: v.T(tab.label), Current: tab.href == v.Request.URL.Path})
		}
	}
	return v.Show(p, body)
}

// OwnReader is the visitor's part of the handbook. It is empty for whoever is not signed in.
func (v *PageRequest) OwnReader() handbook.Reader {
	if v.PublicPort {
		return handbook.Partner
	}
	return handbook.ReaderWith(v.By.Roles)
}

// helpForPage is where the foot of this page leads. The pages of families have no such link.
func (v *PageRequest) helpForPage() string {
	task := v.OwnReader().TaskAt(v.site.pages[v.route].Path)
	switch {
	case v.PublicPort && !handbook.Partner.Has(task):
		return ""
	case task == "":
		return "/bantuan"
	}
	return "/bantuan/cara/" + task
}

// NationalPath is the page of the whole country.
const NationalPath = "/nasional"
