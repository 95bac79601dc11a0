package careui

import (
	"cmp"
	"net/http"
	"regexp"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/taskparts"
	"serasi/node/web/ui"
)

// namesAVisit only proposes the tick on the form.
var namesAVisit = regexp.MustCompile(`(?i)kunjung|ngunjung|visit`)

func (v *pageRequest) resultForm() *ui.Form {
	f := v.DraftForm("task result "+v.Part("row"), v.CaseID())
	f.Action = v.CasePath("tugas", v.Part("row"), "selesai")
	return f
}

func (v *pageRequest) taskPage() error { return v.showTask(v.resultForm()) }

// showTask asks for the result of one task.
func (v *pageRequest) showTask(f *ui.Form) error {
	file, err := careparts.ReadPart(v.PageRequest, v.Care, care.PartTasks)
	if err != nil {
		return err
	}
	d, open := domain.First(file.Dues, func(d care.Due) bool { return string(d.ID) == v.Part("row") })
	if !open {
		return v.Done(v.CasePath(paths.TasksPlace), v.T("task.gone"))
	}
	if d.Kind == care.DueGoal {
		return v.toGoalResult(d)
	}
	takesVisit := d.Kind == care.DueTask && file.Case.State != domain.Closed
	if v.Request.Method == http.MethodGet && !f.Found && namesAVisit.MatchString(d.What) {
		f.Set("visit", "1")
	}
	lead := i18n.Dotted(v.Day(d.Due), taskparts.TaskDetails(v.PageRequest, d))
	if d.Kind == care.DueFeedback {
		lead = i18n.Dotted(lead, v.TOf("agent.dial", "phone", v.Directory.Phone(domain.BalaiCode(d.What))))
	}
	page := ui.PageProps{Title: v.T("today.act.due"), Head: i18n.Stored(v.Ctx, taskparts.DueWords(v.PageRequest, d)), Lead: lead, Form: f}
	if d.Kind == care.DueReview {
		return v.Show(page, shortReviewForm(v, f))
	}
	return v.Show(page, taskResultForm(v, f, takesVisit))
}

func (v *pageRequest) toGoalResult(d care.Due) error {
	file, err := careparts.ReadPart(v.PageRequest, v.Care, care.PartPlan)
	if err != nil {
		return err
	}
	for _, g := range careparts.OpenGoals(file) {
		if care.GoalDueID(file.Case, g) == d.ID {
			return v.Redirect(paths.Goal(file, g) + "/hasil")
		}
	}
	return v.Redirect(v.CasePath("rencana"))
}

func (v *pageRequest) finishTask() error {
	f := v.resultForm()
	task, result, fears := care.ID(v.Part("row")), parts.LongText(f, "result"), danger.Urgent(f.Value("urgent") != "")
	var err error
	if f.Value("visit") != "" || fears != "" { // whoever is alerted needs a note to read
		_, err = v.Cases.Alarms().FinishVisit(v.Ctx, v.By, v.CaseID(), task, result, fears)
	} else {
		_, err = v.Care.FinishTask(v.Ctx, v.By, v.CaseID(), task, result)
	}
	return v.Finish(f, err, v.showTask, paths.Local(cmp.Or(f.Value("kembali"), v.CasePath(paths.TasksPlace))), v.T("care.task.done"))
}
