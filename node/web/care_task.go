package web

import (
	"cmp"
	"net/http"
	"slices"
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

var taskInputs = []careInput{
	{name: "what"},
	{name: "due", kind: inDay},
	{name: "at", kind: inTime, optional: true, unfolded: true},
	{name: "place", optional: true},
	{name: "for", kind: inUser, optional: true},
}

// tasksPlace is where a case lists its tasks.
const tasksPlace = "rencana#tugas"

const taskDraft = "care task"

func (s *Site) taskRoutes() {
	s.page("GET /tugas", (*visit).toAllTasks, "listTasks", casework.Find)
	s.leadsTo("GET /kasus/{id}/tugas", tasksPlace, "getTasks", casework.ReadCase)
	s.page("POST /kasus/{id}/tugas", (*visit).addTask, "addTask", casework.AddToCase)
	s.page("POST /kasus/{id}/tugas/{row}/selesai", (*visit).finishTask, "finishTask", casework.AddToCase)
}

func (v *visit) toAllTasks() error {
	query := v.r.URL.Query()
	query.Set("bagian", laterPart)
	return v.to(address("/", query))
}

// tasksPage is the last part of Hari ini in full: all that is due, late first.
func (v *visit) tasksPage() error {
	f := v.filterForm("milik", "terlambat", "jenis")
	q := care.TaskQuery{
		Whose:  f.Value("milik"),
		Late:   f.Value("terlambat") != "",
		Kind:   f.Value("jenis"),
		Cursor: v.query("dari"),
		Limit:  perPage,
	}
	page, counts, err := v.cfg.Care.TasksAndCounts(v.ctx, v.by, q)
	return v.present(err, ui.PageProps{Title: v.t("today.tasks.all")}, tasksBody(v, q, page, counts))
}

// taskChips choose whose tasks are listed. The last one switches "only late" on and off.
func (v *visit) taskChips(q care.TaskQuery, counts caseload.TaskCounts) []ui.NavItem {
	late := v.filterChip("terlambat", "1", v.t("care.tasks.late"))
	if late.Count = counts.Late; q.Late {
		late.Href, late.Current = v.urlWithout("terlambat"), true
	}
	chips := []ui.NavItem{
		v.filterChip("milik", "", v.t("care.tasks.mine")),
		v.filterChip("milik", care.TasksUnit, v.t("care.tasks.unit")),
		v.filterChip("milik", care.TasksAll, v.t("care.tasks.balai")),
	}
	for i := range chips {
		if chips[i].Current { // counting the others would read every case of the balai
			chips[i].Count = counts.Listed
		}
	}
	return append(chips, late)
}

func (v *visit) taskKindChips(counts caseload.TaskCounts) (chips []ui.NavItem) {
	for _, kind := range append([]string{""}, care.DueKinds...) {
		chip := v.filterChip("jenis", kind, cmp.Or(v.code("care.due", kind), v.t("care.tasks.all")))
		if chip.Count = counts.Kinds[kind]; chip.Count > 0 || chip.Current || kind == "" {
			chips = append(chips, chip)
		}
	}
	return chips
}

// A taskGroup is the tasks that are late, due today, or due later.
type taskGroup struct {
	title, kind string
	dues        []care.Due
}

func (v *visit) taskGroups(dues []care.Due) []taskGroup {
	groups := []taskGroup{
		{title: v.t("care.tasks.late"), kind: ui.Bad},
		{title: v.t("care.due.today"), kind: ui.Wait},
		{title: v.t("today.part.later")},
	}
	for _, d := range dues {
		g := &groups[1+cmp.Compare(d.Due, v.thisDay())]
		g.dues = append(g.dues, d)
	}
	return slices.DeleteFunc(groups, func(g taskGroup) bool { return len(g.dues) == 0 })
}

// taskDetails are time and place of a task, and who does it if that is not the reader.
func (v *visit) taskDetails(d care.Due) string {
	var clock, who string
	if at, err := time.ParseInLocation("2006-01-02 15:04", string(d.Due)+" "+d.At, v.cfg.Zone); err == nil {
		clock = words.Of(v.ctx).Clock(at)
	}
	if d.For != "" && d.For != v.by.User {
		who = v.nameOf(d.For)
	}
	return joinNonEmpty(clock, d.Place, who)
}

// taskLine is a task among those of many cases: who, what and when, in three lines on a telephone.
func (v *visit) taskLine(d care.Due) ui.LineProps {
	_, when := v.lateness(d)
	line := ui.LineProps{Href: duePage(d), What: v.dueWords(d), When: when, WhenNote: v.taskDetails(d), Late: d.Late > 0}
	if line.Note = d.Number; d.Urgency != casework.NotUrgent && d.Urgency != "" {
		line.Note = words.Code(v.ctx, "urgency", string(d.Urgency))
	}
	return line
}

// caseTaskLine is a task on the page of its case, where it can be marked as done.
func (v *visit) caseTaskLine(file care.File, d care.Due) ui.LineProps {
	_, when := v.lateness(d)
	line := ui.LineProps{What: joinNonEmpty(v.day(d.Due), v.taskDetails(d)), When: when, Late: d.Late > 0}
	if d.Kind != care.DueTask && d.Kind != care.DueFeedback {
		line.Href = duePage(d)
	}
	if file.Write == nil {
		line.Act = ui.PostTo(casePath(file.Case.ID, "tugas/"+string(d.ID)+"/selesai"), v.t("care.task.finish"))
	}
	return line
}

// dueWords say what is due.
func (v *visit) dueWords(d care.Due) string {
	switch d.Kind {
	case care.DueTask:
		return d.What
	case care.DueStage:
		return v.t("care.due.stage.of", "stage", v.shortStageName(casework.Stage(d.Step)))
	case care.DueGoal:
		return v.t("care.due.goal.of", "activity", d.What)
	case care.DueFeedback:
		return v.t("care.due.feedback.of", "n", numeral(d.Step), "balai", balaiWords(casework.BalaiCode(d.What)))
	case care.DueAftercare:
		return v.t("care.due.aftercare.of", "n", numeral(d.Step))
	}
	return words.Code(v.ctx, "care.due", d.Kind)
}

// duePage is the page on which a worker does a task that the node created.
func duePage(d care.Due) string {
	page := map[string]string{
		care.DueTask:      tasksPlace,
		care.DueStage:     "",
		care.DueConsent:   "persetujuan",
		care.DueReview:    "konferensi/baru",
		care.DueGoal:      "rencana",
		care.DueFeedback:  tasksPlace,
		care.DueDouble:    "ganda",
		care.DueAftercare: "pascalayanan/baru",
	}[d.Kind]
	return casePath(d.Case, page)
}

// lateness says how a deadline stands, and how that is shown.
func (v *visit) lateness(d care.Due) (kind, said string) {
	left := v.thisDay().Until(d.Due)
	switch {
	case d.Late > 0:
		return ui.Bad, v.n("care.late", d.Late)
	case left == 0:
		return ui.Wait, v.t("care.due.today")
	case left <= 3:
		return ui.Wait, v.n("care.left", left)
	}
	return ui.Plain, v.n("care.left", left)
}

// taskForm is sent if that is the form of a task, and else a new one or the draft.
func (v *visit) taskForm(sent *ui.Form) *ui.Form {
	if sent.Draft == taskDraft {
		return sent
	}
	f := ui.NewForm(nil)
	if v.r.Method == http.MethodGet {
		f = v.form(taskDraft, v.caseID())
	}
	f.Action = v.casePath("tugas")
	return f
}

func (v *visit) addTask() error {
	f := v.form(taskDraft, v.caseID())
	t, err := readCare[care.Task](f, taskInputs)
	if err == nil && t.At != "" { // only then is it an appointment
		err = v.doubtsDay(f, "due", t.Due, t.At)
	}
	if err == nil {
		_, err = v.cfg.Care.AddTask(v.ctx, v.by, v.caseID(), t)
	}
	return v.finish(f, err, v.showPlanTab, v.casePath(), v.t("care.saved"))
}

func (v *visit) finishTask() error {
	f := v.plain()
	_, err := v.cfg.Care.FinishTask(v.ctx, v.by, v.caseID(), care.ID(v.part("row")), f.Trim("result"))
	return v.pressed(err, localPath(cmp.Or(f.Value("kembali"), v.casePath(tasksPlace))), v.t("care.task.done"))
}

// doneTasks are those that were done, the last one first.
func doneTasks(file care.File) []care.Record[care.Task] {
	return where(newestFirst(file.Care.Tasks), func(r care.Record[care.Task]) bool { return !r.Data.Done.IsZero() })
}

// doneWords say what was done.
func (v *visit) doneWords(t care.Task) string {
	if t.Kind == "" || t.Kind == care.DueTask {
		return t.What
	}
	return words.Code(v.ctx, "care.due", t.Kind)
}
