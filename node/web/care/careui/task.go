package careui

import (
	"net/http"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/parts/taskparts"
	"serasi/node/web/ui"
)

var taskInputs = []careparts.Input{
	{Name: "what"},
	{Name: "due", Kind: careparts.InDay},
	{Name: "at", Kind: careparts.InTime, Optional: true, Unfolded: true},
	{Name: "place", Optional: true},
	{Name: "for", Kind: careparts.InUser, Optional: true},
}

const taskDraft = "care task"

func taskRoutes(r router) {
	// Stored notices of a closed day link to the next two addresses.
	r.Page("GET /tugas", (*pageRequest).toAllTasks, "listTasks", domain.Find)
	r.LeadsTo("GET /kasus/{id}/tugas", paths.TasksPlace, "getTasks", domain.ReadCase)
	r.Page("POST /kasus/{id}/tugas", (*pageRequest).addTask, "addTask", domain.AddToCase)
	r.Page("GET /kasus/{id}/tugas/{row}", (*pageRequest).taskPage, "getTasks", domain.ReadCase)
	r.Page("POST /kasus/{id}/tugas/{row}/selesai", (*pageRequest).finishTask, "finishTask", domain.AddToCase)
}

func (v *pageRequest) toAllTasks() error {
	query := v.Request.URL.Query()
	query.Set("bagian", paths.LaterPart)
	return v.Redirect(paths.WithQuery("/", query))
}

// caseTaskLine is a task on the page of its case, where it can be marked as done.
func (v *pageRequest) caseTaskLine(file care.File, d care.Due) ui.LineProps {
	_, when := taskparts.Lateness(v.PageRequest, d)
	line := ui.LineProps{What: format.JoinNonEmpty(v.Day(d.Due), taskparts.TaskDetails(v.PageRequest, d)), When: when, Late: d.Late > 0}
	if file.Write == nil {
		line.Href = taskparts.DueLink(v.PageRequest, d)
	}
	if file.Write == nil && !care.EndsByRecord(d.Kind) {
		line.Act = ui.PostTo(paths.Case(file.Case.ID, "tugas/"+string(d.ID)+"/selesai"), v.T("care.task.finish"))
	}
	return line
}

// taskForm is sent if that is the form of a task, and else a new one or the draft.
func (v *pageRequest) taskForm(sent *ui.Form) *ui.Form {
	if sent.Draft == taskDraft {
		return sent
	}
	f := ui.NewForm(nil)
	if v.Request.Method == http.MethodGet {
		f = v.DraftForm(taskDraft, v.CaseID())
	}
	f.Action = v.CasePath("tugas")
	return f
}

func (v *pageRequest) addTask() error {
	f := v.DraftForm(taskDraft, v.CaseID())
	t, err := careparts.Read[care.Task](f, taskInputs)
	if err == nil && t.At != "" { // only then is it an appointment
		err = careparts.DoubtsDay(v.PageRequest, v.Care, f, "due", t.Due, t.At)
	}
	if err == nil {
		_, err = v.Care.AddTask(v.Ctx, v.By, v.CaseID(), t)
	}
	return v.Finish(f, err, v.showPlanTab, v.CasePath(), v.T("care.saved"))
}

// doneTasks are those that were done, the last one first.
func doneTasks(file care.File) []care.Record[care.Task] {
	return sliceutil.Filter(sliceutil.Reversed(file.Care.Tasks), func(r care.Record[care.Task]) bool { return !r.Data.Done.IsZero() })
}

// doneWords say what was done.
func (v *pageRequest) doneWords(t care.Task) string {
	if t.Kind == "" || t.Kind == care.DueTask {
		return t.What
	}
	return i18n.Code(v.Ctx, "care.due", t.Kind)
}
