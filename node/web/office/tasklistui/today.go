package tasklistui

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/staffing"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/caseparts"
	"serasi/node/web/parts/healthparts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/taskparts"
	"serasi/node/web/ui"
)

func todayRoutes(r router) {
	r.Page("GET /{$}", (*pageRequest).todayPage, "getDay listErrands listTasks listNotices", web.NoRight)
	r.Page("POST /pemberitahuan", (*pageRequest).acknowledge, "acknowledgeErrand dropNotice", web.NoRight)
}

func (v *pageRequest) acknowledge() error {
	f := v.Form()
	return v.Pressed(v.Tasks.Acknowledge(v.Ctx, v.By, f.Value("key")), paths.Local(f.Value("kembali")), "")
}

// mostLater is how many tasks of later days it shows.
const mostLater = 4

// todayPage shows what waits, what happens today and what is new. If that cannot be read, the
// page says so, because an empty page must mean that nothing waits.
func (v *pageRequest) todayPage() error {
	if v.onlyWatches() {
		return v.Redirect(paths.ClusterHealth)
	}
	if v.onlyReadsTheCountry() {
		return v.Redirect(web.NationalPath)
	}
	if v.Query("bagian") == paths.LaterPart {
		return v.tasksPage()
	}
	if v.Query(queryNext) != "" {
		return v.openNextTask()
	}
	if v.Query("dari") != "" || v.Query(queryGroup) != "" {
		return v.showMoreTasks()
	}
	day, err := v.Tasks.Day(v.Ctx, v.By)
	if err != nil {
		v.Log.Error("what waits cannot be shown", "request", v.RequestID, "err", err)
		day.Partial = true
	}
	own, err := v.ownDay(day)
	if err != nil {
		return err
	}
	day.News = day.News[:min(len(day.News), max(spareRows(day), 1))]
	later, err := v.laterTasks(day)
	if err != nil {
		v.Log.Error("later tasks cannot be shown", "request", v.RequestID, "err", err)
		day.Partial = true
	}
	return v.Show(ui.PageProps{Title: v.T("today.title"), OwnHead: true}, todayBody(v, day, own, later))
}

func spareRows(day tasklist.Day) int { return tasklist.UsualRows - len(day.Rows) }

func casesWithRow(day tasklist.Day) map[domain.CaseID]bool {
	hasRow := map[domain.CaseID]bool{}
	for _, row := range day.Rows {
		if row.Group == "" {
			hasRow[row.Tasks[0].Case] = true
		}
	}
	return hasRow
}

// laterTasks fill a day without routine work with the next tasks of people who have no row yet.
func (v *pageRequest) laterTasks(day tasklist.Day) ([]care.Due, error) {
	room := min(spareRows(day)-len(day.News), mostLater)
	if room <= 0 || len(rowsOf(day, tasklist.PartRoutine)) > 0 || !v.May(domain.ReadCase) || !v.May(domain.Find) {
		return nil, nil
	}
	hasRow := casesWithRow(day)
	next, err := v.Care.NextTasks(v.Ctx, v.By, v.Today().Plus(todo.DaysAhead), room)
	var later []care.Due
	for _, d := range next {
		if !hasRow[d.Case] {
			later = append(later, d)
		}
		hasRow[d.Case] = true
	}
	return later, err
}

// dailyWork are the pages that the visitor needs now and then, and does not reach by the menu.
func (v *pageRequest) dailyWork(day tasklist.Day) (links parts.NavLinks) {
	has, _ := v.Cases.Facilities() // drawMenu logs the error
	add := func(needed bool, href, label string) { links.Add(needed && !v.InMenu(href, has), href, label) }
	beds := day.Beds.Taken + day.Beds.Free
	links.Add(beds > 0, "/hunian", v.T("today.beds.taken", "taken", day.Beds.Taken, "all", beds))
	add(beds == 0 && (parts.AtCounter(v.PageRequest) || v.May(domain.SetUp)), "/hunian", v.T("care.board"))
	add(!v.May(domain.Register), "/loket", v.T("counter.open")) // the list of cases leads there
	add(true, "/surat", v.T("letter.nav"))
	add(v.May(domain.PrepareOffer), "/usulan", v.T("proposal.title"))
	add(v.May(domain.Oversee), "/izin", v.T("grant.title"))
	add(v.May(domain.Find), "/piket", v.T("today.work.duty"))
	add(!v.May(domain.SetUp), "/impor", v.T("import.nav"))
	if activities := v.Activities(has); len(activities) > 0 {
		add(v.May(domain.Assign) || parts.AtCounter(v.PageRequest), activities[0].Href, v.T("menu.activities"))
	}
	return links
}

// dayLead is the sentence below the heading. Its count is the only one of the page, and covers all its tasks.
func (v *pageRequest) dayLead(day tasklist.Day, chores int) string {
	waiting := chores
	for _, s := range day.Sections {
		waiting += s.Count
	}
	if waiting == 0 {
		return i18n.Day(v.Ctx, v.Now())
	}
	return i18n.Day(v.Ctx, v.Now()) + ". " + v.N("today.waiting", waiting)
}

// taskItemLine names who waits first: that is what a caseworker looks for.
func (v *pageRequest) taskItemLine(e todo.TaskItem, workers []tasklist.Carer) (title string, p ui.LineProps) {
	p = ui.LineProps{
		Href: e.Page(),
		Note: cmp.Or(v.YearsOld(e.Age), e.Number),
		What: taskparts.TaskDetail(v.PageRequest, v.Directory, e),
		Late: taskparts.IsLate(v.PageRequest, e),
		Act:  taskparts.Button(v.PageRequest, e),
	}
	p.When, p.WhenNote = taskparts.TaskWhen(v.PageRequest, e)
	if title = taskparts.TaskWhat(v.PageRequest, e); e.Name != "" {
		title, p.What = e.Name, i18n.Dotted(title, p.What)
	}
	if e.Case != "" && e.Name != "" && !strings.HasSuffix(e.Path, "/piket") && e.Kind != tasklist.InDanger && e.Kind != tasklist.IncidentOpen { // whoever is on duty may not open the case
		p.Href = "/kasus/" + string(e.Case)
	}
	if v.onlyAssists() && p.Href == "/kasus/"+string(e.Case) {
		p.Href = paths.Brief(e.Case)
	}
	if e.Acknowledge { // its button opens nothing
		p.Href = e.Form
	}
	if w, found := suggestedWorker(e, workers); found {
		label := v.T("today.give", "name", w.Name)
		p.Act = ui.PostTo(paths.AssignCases, label, "kasus", caseparts.CaseAtVersion(e.Case, e.Version), "lead", string(w.ID), "kembali", "/")
	}
	if e.Missed || e.Urgency == domain.Within24h {
		p.Act = p.Act.Filled()
	}
	p.Danger = p.Late && tasklist.IsDanger(e)
	p.TagKind, p.Tag = v.taskTag(e)
	return title, p
}

// taskTag is short, because the row has its own deadline. A task with Dangers names them in a sentence instead.
func (v *pageRequest) taskTag(e todo.TaskItem) (kind, text string) {
	switch {
	case e.AtRisk && len(e.Dangers) == 0:
		return ui.Urgent, v.T("danger.tag")
	case e.Urgency == domain.Within24h:
		return ui.Urgent, v.T("today.section.emergency")
	case e.Doubt:
		return ui.Bad, v.T("danger.doubt")
	case e.Urgency == domain.Within3d:
		return ui.Bad, v.T("today.section.urgent")
	}
	return "", ""
}

// suggestedWorker is whoever has the least to do in the unit of a case without a worker. A secret
// case gets no suggestion: its worker will read it, so somebody must choose.
func suggestedWorker(e todo.TaskItem, workers []tasklist.Carer) (tasklist.Carer, bool) {
	inUnit := slices.DeleteFunc(slices.Clone(workers), func(w tasklist.Carer) bool { return e.Unit != "" && w.Unit != e.Unit })
	if e.Version == 0 || len(inUnit) == 0 {
		return tasklist.Carer{}, false
	}
	return slices.MinFunc(inUnit, func(a, b tasklist.Carer) int { return a.Cases + a.Late - b.Cases - b.Late }), true
}

// mildCheckup is how the node is, for whoever runs it. It is empty while something is grave:
// graveFindings then says it, and nothing else should distract.
func (v *pageRequest) mildCheckup() health.Checkup {
	if !v.May(domain.ManageNode) {
		return health.Checkup{}
	}
	c, err := v.checkup() // graveFindings logs the error
	if err != nil || slices.ContainsFunc(c.Findings, func(a health.Finding) bool { return a.Severity == health.Grave }) {
		return health.Checkup{}
	}
	return c
}

// needsBanner is false for mild findings, because the list of chores names each of them.
func needsBanner(c health.Checkup) bool {
	return c.Title != "" && (len(c.Findings) == 0 || checkupKind(c) == ui.Bad)
}

// checkupKind is ui.Bad while a balai does not answer, and green only if nothing ails and the balai is ready.
func checkupKind(c health.Checkup) string {
	switch {
	case slices.ContainsFunc(c.Balais, func(b health.Contact) bool { return b.Lamp == health.CutOff }):
		return ui.Bad
	case len(c.Findings)+len(c.Unready()) > 0:
		return ui.Wait
	}
	return ui.Good
}

func (v *pageRequest) onlyAssists() bool { return v.May(access.Assist) && !v.May(domain.ReadCase) }

// checkup is the state of the node, in the visitor's language.
func (v *pageRequest) checkup() (health.Checkup, error) {
	c, err := v.Admin.CheckupAsAdmin(v.Ctx, v.By)
	return healthparts.CheckupFor(v.PageRequest, c), err
}

// graveFindings are those of the node that stop work, for whoever runs it.
func (v *pageRequest) graveFindings() []health.Finding {
	if !v.May(domain.ManageNode) {
		return nil
	}
	c, err := v.checkup()
	if err != nil {
		v.Log.Error("the first page does not say how the node is", "request", v.RequestID, "err", err)
		return nil
	}
	return slices.DeleteFunc(slices.Clone(c.Findings), func(a health.Finding) bool { return a.Severity != health.Grave })
}

func (v *pageRequest) newsLine(e todo.TaskItem) (title string, p ui.LineProps) {
	return v.newsWords(e), ui.LineProps{Href: e.Form, Note: e.Number, WhenNote: v.NearMoment(e.Since), Act: taskparts.Button(v.PageRequest, e)}
}

func (v *pageRequest) newsWords(e todo.TaskItem) string {
	if e.Kind == tasklist.NewsRegistered && e.Words == "" {
		return v.T("news.unassigned", "name", i18n.Stored(v.Ctx, e.Name))
	}
	name := cmp.Or(i18n.Stored(v.Ctx, e.Name), e.Number) // the program writes the name of an unknown person
	return v.T("news."+e.Kind, "name", name, "balai", v.SpokenBalai(e.Balai), "who", e.Words)
}

// onlyWatches reports whether the visitor has no other work here.
func (v *pageRequest) onlyWatches() bool {
	return slices.Equal(v.By.Roles, []domain.Role{staffing.Watcher})
}

// onlyReadsTheCountry reports whether the visitor has no other work here.
func (v *pageRequest) onlyReadsTheCountry() bool {
	return slices.Equal(v.By.Roles, []domain.Role{staffing.Ministry})
}
