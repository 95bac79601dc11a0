package web

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strings"

	"serasi/node/casework"
	"serasi/node/health"
	"serasi/node/waits"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (s *Site) todayRoutes() {
	s.page("GET /{$}", (*visit).todayPage, "getDay listErrands", noRight)
}

// mostErrands is how many errands the page of the day shows at once.
const mostErrands = 25

// mostCounts is how many sections have their count on top of the page.
const mostCounts = 4

// todayPage shows what waits, what happens today and what is new. If that cannot be read, the
// page says so, because an empty page must mean that nothing waits.
func (v *visit) todayPage() error {
	if v.query("dari") != "" {
		return v.showMoreErrands()
	}
	day, err := v.cfg.Waits.Day(v.ctx, v.by)
	if err != nil {
		v.cfg.Log.Error("what waits cannot be shown", "request", v.id, "err", err)
		day.Partial = true
	}
	if v.onlyAssists() || v.onlyDispatches() {
		return v.showProfessionDay(day)
	}
	return v.show(ui.PageProps{Title: v.t("today.title"), OwnHead: true}, todayBody(v, day))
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

func sectionKind(s waits.DaySection) string {
	switch {
	case s.Items[0].Urgency == casework.Within24h:
		return ui.Urgent
	case s.Name == waits.SectionToday || s.Name == waits.SectionSign:
		return ui.Wait
	}
	return ui.Plain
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
	if e.Urgency == casework.Within24h {
		p.Act = p.Act.Filled()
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

func workerBars(workers []waits.Carer) (bars []ui.Bar) {
	for _, w := range workers {
		bars = append(bars, ui.Bar{Label: w.Name, Value: w.Cases})
	}
	return bars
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

// checkupKind is green only if nothing ails.
func checkupKind(c health.Checkup) string {
	if len(c.Ailments) > 0 {
		return ui.Wait
	}
	return ui.Good
}

var balaiCodes = regexp.MustCompile(`\b[A-Z][A-Z0-9]{2,7}\b`)

// withBalaiNames calls the other balai in a finding of the node by their names.
func withBalaiNames(c health.Checkup, text string) string {
	return balaiCodes.ReplaceAllStringFunc(text, func(code string) string {
		if slices.ContainsFunc(c.Balais, func(b health.Contact) bool { return string(b.Balai) == code }) {
			return balaiName(casework.BalaiCode(code))
		}
		return code
	})
}

// atCounter reports whether the visitor registers people and opens no case.
func (v *visit) atCounter() bool { return v.may(casework.Register) && !v.may(casework.ReadCase) }
