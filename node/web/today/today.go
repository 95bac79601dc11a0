package today

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/health"
	"serasi/node/letter"
	"serasi/node/waits"
	"serasi/node/web"
	"serasi/node/web/internal/careparts"
	"serasi/node/web/internal/caseparts"
	"serasi/node/web/internal/healthparts"
	"serasi/node/web/internal/parts"
	"serasi/node/web/internal/paths"
	"serasi/node/web/internal/sliceutil"
	"serasi/node/web/internal/taskparts"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func todayRoutes(r router) {
	r.Page("GET /{$}", (*visit).todayPage, "getDay listErrands listTasks", web.NoRight)
	r.Page("GET /pemberitahuan", func(v *visit) error { return v.Redirect("/") }, "listNotices", web.NoRight)
	r.Page("POST /pemberitahuan", (*visit).acknowledge, "acknowledgeErrand dropNotice", web.NoRight)
}

func (v *visit) acknowledge() error {
	f := v.Form()
	key := cmp.Or(f.Value("key"), waits.KeyOfNotice(f.Value("id"))) // the former page of notices sent an id
	return v.Pressed(v.waits.Acknowledge(v.Ctx, v.By, key), paths.Local(f.Value("kembali")), "")
}

// mostLater is how many tasks of later days it shows.
const mostLater = 4

// todayPage shows what waits, what happens today and what is new. If that cannot be read, the
// page says so, because an empty page must mean that nothing waits.
func (v *visit) todayPage() error {
	if v.onlyWatches() {
		return v.Redirect(paths.ClusterHealth)
	}
	if v.onlyReadsTheCountry() {
		return v.Redirect(web.NationalPath)
	}
	if v.Query("bagian") == paths.LaterPart {
		return v.tasksPage()
	}
	if v.Query("dari") != "" {
		return v.showMoreErrands()
	}
	day, err := v.waits.Day(v.Ctx, v.By)
	if err != nil {
		v.Log.Error("what waits cannot be shown", "request", v.RequestID, "err", err)
		day.Partial = true
	}
	own, err := v.ownDay()
	if err != nil {
		return err
	}
	later, err := v.laterTasks()
	if err != nil {
		v.Log.Error("later tasks cannot be shown", "request", v.RequestID, "err", err)
		day.Partial = true
	}
	return v.Show(ui.PageProps{Title: v.T("today.title"), OwnHead: true}, todayBody(v, day, own, later))
}

// laterTasks are the visitor's next tasks that are no errands yet.
func (v *visit) laterTasks() ([]care.Due, error) {
	if !v.May(casework.ReadCase) || !v.May(casework.Find) {
		return nil, nil
	}
	return v.care.NextTasks(v.Ctx, v.By, v.Today().Plus(waits.DaysAhead), mostLater)
}

// splitDay joins the sections of a day under four headings, so that rows fill the first screen.
func splitDay(day waits.Day) (first, now, later, information []waits.DaySection) {
	for _, s := range day.Sections {
		switch s.Name {
		case waits.SectionDanger, waits.SectionEmergency, waits.SectionUrgent, waits.SectionPriority:
			first = append(first, s)
		case waits.SectionSoon, waits.SectionResting:
			later = append(later, s)
		case waits.SectionInformation:
			information = append(information, s)
		default:
			now = append(now, s)
		}
	}
	return first, now, later, information
}

// inOrder merges the rows of some sections by harm and deadline.
func inOrder(sections []waits.DaySection) (rows []waits.Errand) {
	for _, s := range sections {
		rows = append(rows, s.Items...)
	}
	slices.SortStableFunc(rows, func(a, b waits.Errand) int { return cmp.Compare(a.Place(), b.Place()) })
	return rows
}

// dailyWork are the pages that the visitor needs now and then, and does not reach by the menu.
func (v *visit) dailyWork(day waits.Day) (links parts.NavLinks) {
	has, _ := v.cases.Facilities() // drawMenu logs the error
	add := func(needed bool, href, label string) { links.Add(needed && !v.InMenu(href, has), href, label) }
	beds := day.Beds.Taken + day.Beds.Free
	links.Add(beds > 0, "/hunian", v.T("today.beds.taken", "taken", day.Beds.Taken, "all", beds))
	add(beds == 0 && (parts.AtCounter(v.Visit) || v.May(casework.SetUp)), "/hunian", v.T("care.board"))
	add(!v.May(casework.Register), "/loket", v.T("counter.open")) // the list of cases leads there
	add(true, "/surat", v.T("letter.nav"))
	add(v.May(casework.PrepareOffer), "/usulan", v.T("proposal.title"))
	add(v.May(casework.Oversee), "/izin", v.T("grant.title"))
	add(v.May(casework.Find), "/piket", v.T("today.work.duty"))
	add(!v.May(casework.SetUp), "/impor", v.T("import.nav"))
	if activities := v.Activities(has); len(activities) > 0 {
		add(v.May(casework.Assign) || parts.AtCounter(v.Visit), activities[0].Href, v.T("menu.activities"))
	}
	return links
}

// showMoreErrands shows the rest of a long section.
func (v *visit) showMoreErrands() error {
	q := waits.ErrandQuery{Section: v.Query("bagian"), Cursor: v.Query("dari"), Limit: parts.MostErrands}
	page, err := v.waits.Errands(v.Ctx, v.By, q)
	if errors.Is(err, casework.Invalid) || err == nil && len(page.Items) == 0 { // a truncated or an old address
		return v.Redirect("/")
	}
	if err != nil {
		return err
	}
	s := waits.DaySection{Name: q.Section, Count: len(page.Items) + page.More, Items: page.Items, Next: page.Next}
	return v.Show(ui.PageProps{Title: v.T("today.title")}, moreErrandsBody(v, s, page.Partial))
}

// dayLead is the sentence below the heading.
func (v *visit) dayLead(day waits.Day, chores int) string {
	waiting := chores
	for _, s := range day.Sections {
		waiting += s.Count
	}
	if waiting == 0 {
		return words.Day(v.Ctx, v.Now())
	}
	return words.Day(v.Ctx, v.Now()) + ". " + v.N("today.waiting", waiting)
}

func (v *visit) sectionTitle(s waits.DaySection) string {
	if s.Name == "" {
		return v.T("today.list")
	}
	return v.T("today.section." + s.Name)
}

// errandLine names who waits first: that is what a caseworker looks for.
func (v *visit) errandLine(e waits.Errand, workers []waits.Carer) (title string, p ui.LineProps) {
	p = ui.LineProps{
		Href: paths.Errand(e),
		Note: cmp.Or(v.YearsOld(e.Age), e.Number),
		What: taskparts.ErrandDetail(v.Visit, v.directory, e),
		Late: taskparts.IsLate(v.Visit, e),
		Act:  taskparts.Button(v.Visit, e),
	}
	p.When, p.WhenNote = taskparts.ErrandWhen(v.Visit, e)
	if title = taskparts.ErrandWhat(v.Visit, e); e.Name != "" {
		title, p.What = e.Name, words.Dotted(title, p.What)
	}
	if e.Case != "" && e.Name != "" && !strings.HasSuffix(e.Path, "/piket") && e.Kind != waits.InDanger && e.Kind != waits.IncidentOpen { // whoever is on duty may not open the case
		p.Href = "/kasus/" + string(e.Case)
	}
	if e.Acknowledge { // its button opens nothing
		p.Href = e.Form
	}
	if w, found := suggestedWorker(e, workers); found {
		label := v.T("today.give", "name", w.Name)
		p.Act = ui.PostTo(paths.AssignCases, label, "kasus", caseparts.CaseAtVersion(e.Case, e.Version), "lead", string(w.ID), "kembali", "/")
	}
	switch e.Urgency { // in one word: the row has its own deadline
	case casework.Within24h:
		p.Act, p.TagKind, p.Tag = p.Act.Filled(), ui.Urgent, v.T("today.section.emergency")
	case casework.Within3d:
		p.TagKind, p.Tag = ui.Bad, v.T("today.section.urgent")
	}
	return title, p
}

// suggestedWorker is whoever has the fewest cases in the unit of a case without a worker. A secret
// case gets no suggestion: its worker will read it, so somebody must choose.
func suggestedWorker(e waits.Errand, workers []waits.Carer) (waits.Carer, bool) {
	i := slices.IndexFunc(workers, func(w waits.Carer) bool { return e.Unit == "" || w.Unit == e.Unit })
	if e.Version == 0 || i < 0 {
		return waits.Carer{}, false
	}
	return workers[i], true
}

func hasSuggestion(s waits.DaySection, workers []waits.Carer) bool {
	return slices.ContainsFunc(s.Items, func(e waits.Errand) bool {
		_, found := suggestedWorker(e, workers)
		return found
	})
}

func workerBars(workers []waits.Carer) []ui.Bar {
	return sliceutil.Map(workers, func(w waits.Carer) ui.Bar { return ui.Bar{Label: w.Name, Value: w.Cases} })
}

// splitSchedule divides the schedule at the present moment.
func (v *visit) splitSchedule(list []waits.Errand) (past, coming []waits.Errand) {
	i := slices.IndexFunc(list, func(e waits.Errand) bool { return e.At.After(v.Now()) })
	if i < 0 {
		return list, nil
	}
	return list[:i], list[i:]
}

// mildCheckup is how the node is, for whoever runs it. It is empty while something is grave:
// graveAilments then says it, and nothing else should distract.
func (v *visit) mildCheckup() health.Checkup {
	if !v.May(casework.ManageNode) {
		return health.Checkup{}
	}
	c, err := v.checkup() // graveAilments logs the error
	if err != nil || slices.ContainsFunc(c.Ailments, func(a health.Ailment) bool { return a.Severity == health.Grave }) {
		return health.Checkup{}
	}
	return c
}

// checkupKind is red while a balai does not answer, and green only if nothing ails and the balai is ready.
func checkupKind(c health.Checkup) string {
	switch {
	case slices.ContainsFunc(c.Balais, func(b health.Contact) bool { return b.Lamp == health.CutOff }):
		return ui.Bad
	case len(c.Ailments)+len(c.Unready()) > 0:
		return ui.Wait
	}
	return ui.Good
}

func (v *visit) onlyAssists() bool { return v.May(access.Assist) && !v.May(casework.ReadCase) }

// ownDay is what the first page holds for somebody who reads no files.
type ownDay struct {
	people  []caseload.Assisted
	tasks   []careparts.OwnTask
	letters []letter.Dispatch
}

func (v *visit) ownDay() (day ownDay, err error) {
	if v.onlyAssists() {
		day.people, err = v.cases.Assistance().People(v.Ctx, v.By)
	}
	if v.OnlyDispatches() && err == nil {
		day.letters, err = v.letters.Dispatches(v.Ctx, v.By)
	}
	day.letters, day.tasks = careparts.DispatchesThat(day.letters, false), careparts.TasksOf(day.people...)
	return day, err
}

// checkup is the state of the node, in the visitor's language.
func (v *visit) checkup() (health.Checkup, error) {
	c, err := v.console.Checkup(v.Ctx, v.By)
	return healthparts.CheckupFor(v.Visit, c), err
}

// graveAilments are those of the node that stop work, for whoever runs it.
func (v *visit) graveAilments() []health.Ailment {
	if !v.May(casework.ManageNode) {
		return nil
	}
	c, err := v.checkup()
	if err != nil {
		v.Log.Error("the first page does not say how the node is", "request", v.RequestID, "err", err)
		return nil
	}
	return slices.DeleteFunc(slices.Clone(c.Ailments), func(a health.Ailment) bool { return a.Severity != health.Grave })
}

func (v *visit) newsLine(e waits.Errand) (title string, p ui.LineProps) {
	return v.newsWords(e), ui.LineProps{Href: e.Form, Note: e.Number, WhenNote: v.NearMoment(e.Since), Act: taskparts.Button(v.Visit, e)}
}

func (v *visit) newsWords(e waits.Errand) string {
	if e.Kind == waits.NewsRegistered && e.Words == "" {
		return v.T("news.unassigned", "name", e.Name)
	}
	return v.T("news."+e.Kind, "name", cmp.Or(e.Name, e.Number), "balai", v.SpokenBalai(e.Balai), "who", e.Words)
}

// onlyWatches reports whether the visitor has no other work here.
func (v *visit) onlyWatches() bool { return slices.Equal(v.By.Roles, []casework.Role{access.Watcher}) }

// onlyReadsTheCountry reports whether the visitor has no other work here.
func (v *visit) onlyReadsTheCountry() bool {
	return slices.Equal(v.By.Roles, []casework.Role{access.Ministry})
}
