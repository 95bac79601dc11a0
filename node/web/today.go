package web

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strings"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/health"
	"serasi/node/waits"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (s *Site) todayRoutes() {
	s.page("GET /{$}", (*visit).todayPage, "getDay listErrands listTasks", noRight)
}

// mostErrands is how many errands the page of the day shows at once.
const mostErrands = 25

// mostLater is how many tasks of later days it shows.
const mostLater = 4

// laterPart names the part of the page that holds what can wait. Asked for by itself, it lists all tasks.
const laterPart = "nanti"

// todayPage shows what waits, what happens today and what is new. If that cannot be read, the
// page says so, because an empty page must mean that nothing waits.
func (v *visit) todayPage() error {
	if v.onlyWatches() {
		return v.to(watchPath)
	}
	if v.onlyReadsTheCountry() {
		return v.to(NationalPath)
	}
	if v.query("bagian") == laterPart {
		return v.tasksPage()
	}
	if v.query("dari") != "" {
		return v.showMoreErrands()
	}
	day, err := v.cfg.Waits.Day(v.ctx, v.by)
	if err != nil {
		v.cfg.Log.Error("what waits cannot be shown", "request", v.id, "err", err)
		day.Partial = true
	}
	own, err := v.ownDay()
	if err != nil {
		return err
	}
	later, err := v.laterTasks()
	if err != nil {
		v.cfg.Log.Error("later tasks cannot be shown", "request", v.id, "err", err)
		day.Partial = true
	}
	return v.show(ui.PageProps{Title: v.t("today.title"), OwnHead: true}, todayBody(v, day, own, later))
}

// laterTasks are the visitor's next tasks that are no errands yet.
func (v *visit) laterTasks() ([]care.Due, error) {
	if !v.may(casework.ReadCase) || !v.may(casework.Find) {
		return nil, nil
	}
	return v.cfg.Care.NextTasks(v.ctx, v.by, v.thisDay().Plus(waits.DaysAhead), mostLater)
}

// splitDay joins the sections of a day under three headings, so that rows fill the first screen.
func splitDay(day waits.Day) (first, now, later []waits.DaySection) {
	for _, s := range day.Sections {
		switch s.Name {
		case waits.SectionDanger, waits.SectionEmergency, waits.SectionUrgent:
			first = append(first, s)
		case waits.SectionSoon, waits.SectionResting:
			later = append(later, s)
		default:
			now = append(now, s)
		}
	}
	return first, now, later
}

// dailyWork are the pages that the visitor needs now and then, and that may have no place in the menu.
func (v *visit) dailyWork(day waits.Day, offline bool) (links navLinks) {
	beds := day.Beds.Taken + day.Beds.Free
	links.add(beds > 0, "/hunian", v.t("today.beds.taken", "taken", day.Beds.Taken, "all", beds))
	links.add(beds == 0 && (v.atCounter() || v.may(casework.SetUp)), "/hunian", v.t("care.board"))
	links.add(!v.atCounter(), "/loket", v.t("counter.open"))
	links.add(offline, fieldVisitPath, v.t("today.work.visit"))
	links.add(true, "/surat", v.t("letter.nav"))
	links.add(v.may(casework.PrepareOffer), "/usulan", v.t("proposal.title"))
	links.add(true, "/izin", v.t("grant.title"))
	links.add(v.may(casework.Find), "/piket", v.t("today.work.duty"))
	links.add(v.may(access.Assist), "/laporan/saya", v.t("report.mine.nav"))
	links.add(!v.may(casework.SetUp), "/impor", v.t("import.nav"))
	if has, err := v.cfg.Cases.Facilities(); err == nil && (v.may(casework.Assign) || v.atCounter()) { // drawMenu logs the error
		for _, activity := range v.activities(has) {
			links.add(true, activity.Href, activity.Label)
		}
	}
	return links
}

// showMoreErrands shows the rest of a long section.
func (v *visit) showMoreErrands() error {
	q := waits.ErrandQuery{Section: v.query("bagian"), Cursor: v.query("dari"), Limit: mostErrands}
	page, err := v.cfg.Waits.Errands(v.ctx, v.by, q)
	if errors.Is(err, casework.Invalid) || err == nil && len(page.Items) == 0 { // a truncated or an old address
		return v.to("/")
	}
	if err != nil {
		return err
	}
	s := waits.DaySection{Name: q.Section, Count: len(page.Items) + page.More, Items: page.Items, Next: page.Next}
	return v.show(ui.PageProps{Title: v.t("today.title")}, moreErrandsBody(v, s, page.Partial))
}

// dayLead is the sentence below the heading.
func (v *visit) dayLead(day waits.Day, chores int) string {
	waiting := chores
	for _, s := range day.Sections {
		waiting += s.Count
	}
	if waiting == 0 {
		return words.Day(v.ctx, v.now())
	}
	return words.Day(v.ctx, v.now()) + ". " + v.n("today.waiting", waiting)
}

func (v *visit) sectionTitle(s waits.DaySection) string {
	if s.Name == "" {
		return v.t("today.list")
	}
	return v.t("today.section." + s.Name)
}

// errandLine names who waits first: that is what a caseworker looks for.
func (v *visit) errandLine(e waits.Errand, workers []waits.Carer) (title string, p ui.LineProps) {
	p = ui.LineProps{
		Href: errandPath(e),
		Note: cmp.Or(v.yearsOld(e.Age), e.Number),
		What: v.errandDetail(e),
		Late: v.isLate(e),
		Act:  ui.GoTo(errandActPath(e), v.errandAct(e)),
	}
	p.When, p.WhenNote = v.errandWhen(e)
	if title = v.errandWhat(e); e.Name != "" {
		title, p.What = e.Name, words.Dotted(title, p.What)
	}
	if e.Case != "" && e.Name != "" && !strings.HasSuffix(e.Path, "/piket") && e.Kind != waits.InDanger && e.Kind != waits.IncidentOpen { // whoever is on duty may not open the case
		p.Href = "/kasus/" + string(e.Case)
	}
	if w, found := suggestedWorker(e, workers); found {
		label := v.t("today.give", "name", w.Name)
		p.Act = ui.PostTo(givePath, label, "kasus", caseAtVersion(e.Case, e.Version), "lead", string(w.ID), "kembali", "/")
	}
	switch e.Urgency { // in one word: the row has its own deadline
	case casework.Within24h:
		p.Act, p.TagKind, p.Tag = p.Act.Filled(), ui.Urgent, v.t("today.section.emergency")
	case casework.Within3d:
		p.TagKind, p.Tag = ui.Bad, v.t("today.section.urgent")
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
	return mapped(workers, func(w waits.Carer) ui.Bar { return ui.Bar{Label: w.Name, Value: w.Cases} })
}

// splitSchedule divides the schedule at the present moment.
func (v *visit) splitSchedule(list []waits.Errand) (past, coming []waits.Errand) {
	i := slices.IndexFunc(list, func(e waits.Errand) bool { return e.At.After(v.now()) })
	if i < 0 {
		return list, nil
	}
	return list[:i], list[i:]
}

// mildCheckup is how the node is, for whoever runs it. It is empty while something is grave:
// graveAilments then says it, and nothing else should distract.
func (v *visit) mildCheckup() health.Checkup {
	if !v.may(casework.ManageNode) {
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

var balaiCodes = regexp.MustCompile(`\b[A-Z][A-Z0-9]{2,7}\b`)

// withBalaiNames calls the other balai in a finding of the node by their names.
func withBalaiNames(c health.Checkup, text string) string {
	return balaiCodes.ReplaceAllStringFunc(text, func(code string) string {
		if slices.ContainsFunc(c.Balais, func(b health.Contact) bool { return string(b.Balai) == code }) {
			return balaiWords(casework.BalaiCode(code))
		}
		return code
	})
}

// atCounter reports whether the visitor registers people and opens no case.
func (v *visit) atCounter() bool { return v.may(casework.Register) && !v.may(casework.ReadCase) }
