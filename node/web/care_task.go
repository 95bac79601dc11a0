package web

import (
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

var taskInputs = []careInput{
	{name: "what", kind: inLine}, {name: "due", kind: inDay}, {name: "for", kind: inUser, optional: true},
}

func (s *Site) taskRoutes() {
	s.page("GET /tugas", (*visit).tasksPage)
	s.menu(40, "/tugas", "care.tasks", s.forAnyOf(casework.ReadCase, casework.Find))
	s.page("GET /kasus/{id}/tugas", func(v *visit) error { return v.caseTasks(nil) })
	s.page("POST /kasus/{id}/tugas", (*visit).addTask)
	s.page("POST /kasus/{id}/tugas/{row}/selesai", (*visit).finishTask)
}

// tasksPage lists what is due, late first.
func (v *visit) tasksPage() error {
	f := v.filterForm("milik", "terlambat", "jenis")
	q := care.TaskQuery{
		Whose:  f.Value("milik"),
		Late:   f.Value("terlambat") != "",
		Kind:   f.Value("jenis"),
		Cursor: v.query("dari"),
		Limit:  perPage,
	}
	page, err := v.cfg.Care.Tasks(v.ctx, v.by, q)
	if err != nil {
		return err
	}
	return v.show(ui.PageProps{Title: v.t("care.tasks")}, tasksBody(v, f, q, page))
}

func (v *visit) whoseOptions() []ui.Option {
	return []ui.Option{
		{Label: v.t("care.tasks.mine")},
		{Value: care.TasksUnit, Label: v.t("care.tasks.unit")},
		{Value: care.TasksAll, Label: v.t("care.tasks.balai")},
	}
}

func (v *visit) dueOptions() []ui.Option {
	return withBlank(v.t("care.tasks.all"), v.options("care.due", care.DueKinds...))
}

func (v *visit) taskChips(q care.TaskQuery) (chips []ui.Chip) {
	for _, o := range v.whoseOptions() {
		if q.Whose != "" && o.Value == q.Whose {
			chips = append(chips, ui.Chip{Label: o.Label, Without: v.urlWithout("milik")})
		}
	}
	if q.Late {
		chips = append(chips, ui.Chip{Label: v.t("care.tasks.late"), Without: v.urlWithout("terlambat")})
	}
	if q.Kind != "" {
		chips = append(chips, ui.Chip{Label: words.Code(v.ctx, "care.due", q.Kind), Without: v.urlWithout("jenis")})
	}
	return chips
}

// dueWords say what is due.
func (v *visit) dueWords(d care.Due) string {
	switch d.Kind {
	case care.DueTask:
		return d.What
	case care.DueStage:
		return v.t("care.due.stage.of", "stage", v.t("stage."+numeral(d.Step)))
	case care.DueGoal:
		return v.t("care.due.goal.of", "activity", d.What)
	case care.DueFeedback:
		return v.t("care.due.feedback.of", "n", numeral(d.Step), "balai", d.What)
	case care.DueAftercare:
		return v.t("care.due.aftercare.of", "n", numeral(d.Step))
	}
	return words.Code(v.ctx, "care.due", d.Kind)
}

// duePage is the page on which a worker does a task that the node created.
func duePage(d care.Due) string {
	page := map[string]string{
		care.DueTask:      "tugas",
		care.DueStage:     "",
		care.DueConsent:   "persetujuan",
		care.DueReview:    "konferensi/baru",
		care.DueGoal:      "rencana",
		care.DueFeedback:  "tugas",
		care.DueDouble:    "ganda",
		care.DueAftercare: "pascalayanan/baru",
	}[d.Kind]
	return casePath(d.Case, page)
}

// lateness says how a deadline stands, and how that is shown.
func (v *visit) lateness(d care.Due) (kind, said string) {
	left := v.dayOf(v.now()).Until(d.Due)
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

func (v *visit) caseTasks(f *ui.Form) error {
	file, err := v.carePart(care.PartTasks)
	if err != nil {
		return err
	}
	if f == nil {
		f = v.form("care task", v.caseID())
	}
	return v.show(ui.PageProps{Title: v.t("care.tasks"), Form: f}, caseTasksBody(v, file, f))
}

func (v *visit) addTask() error {
	f := v.form("care task", v.caseID())
	t, err := readCare[care.Task](f, taskInputs)
	if err == nil {
		_, err = v.cfg.Care.AddTask(v.ctx, v.by, v.caseID(), t)
	}
	if err != nil {
		return v.showFaults(f, err, v.caseTasks)
	}
	return v.done(f, casePath(v.caseID(), "tugas"), v.t("care.saved"))
}

func (v *visit) finishTask() error {
	if _, err := v.cfg.Care.FinishTask(v.ctx, v.by, v.caseID(), care.ID(v.part("row")), v.plain().Trim("result")); err != nil {
		return err
	}
	return v.done(nil, casePath(v.caseID(), "tugas"), v.t("care.task.done"))
}

// doneTasks are those that were done, the last one first.
func doneTasks(file care.File) (out []care.Record[care.Task]) {
	for _, r := range slices.Backward(file.Care.Tasks) {
		if !r.Data.Done.IsZero() {
			out = append(out, r)
		}
	}
	return out
}

// doneWords say what was done.
func (v *visit) doneWords(t care.Task) string {
	if t.Kind == "" || t.Kind == care.DueTask {
		return t.What
	}
	return words.Code(v.ctx, "care.due", t.Kind)
}
