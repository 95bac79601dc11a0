package casefileui

import (
	"context"
	"io"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/office/tasklist"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/nextstep"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/parts/taskparts"
)

// caseNextStep draws the next step, with its form if that is short.
func caseNextStep(v *pageRequest, f web.CaseFile, next nextstep.Todo) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) (err error) {
		var form templ.Component
		if next.Form != nil && next.Href != "" {
			if form, err = next.Form(); err != nil {
				return err
			}
		}
		return nextStep(v, f, next, form).Render(ctx, w)
	})
}

// questionsToPerson must not hold up the case: somebody may be too ill to answer.
var questionsToPerson = []string{tasklist.AskForFamily, tasklist.AskForPartner, tasklist.AskGuardian, tasklist.AskAdult}

// caseTodos picks the next step, and returns what else waits. First comes what is urgent or waits
// for the reader, then a task that is due, then the work of the stage, then what waits for others
// and later tasks. A case that cannot be edited has no next step: its notice says why.
func (v *pageRequest) caseTodos(f web.CaseFile) (next nextstep.Todo, others []nextstep.Todo) {
	var pressing, ofOthers, later, messages []nextstep.Todo
	for _, e := range taskparts.InCase(f) {
		switch {
		case strings.HasPrefix(e.Kind, tasklist.IsDue), e.Kind == tasklist.Resting, e.Kind == tasklist.HalfTyped:
		case slices.Contains(questionsToPerson, e.Kind):
			ofOthers = append(ofOthers, nextstep.TaskTodo(v.PageRequest, v.Forms, v.Directory, f, e))
		case e.Urgency != "" || nextstep.IsWaitedFor(v.PageRequest, e) || e.Kind == tasklist.ToApprove && f.Next == domain.PlanApproved:
			pressing = append(pressing, nextstep.TaskTodo(v.PageRequest, v.Forms, v.Directory, f, e))
		default:
			ofOthers = append(ofOthers, nextstep.TaskTodo(v.PageRequest, v.Forms, v.Directory, f, e))
		}
	}
	notes := f.MomentsOf("note")
	for _, d := range f.Dues {
		switch {
		case d.Kind == care.DueStage, asksToRead(d, sliceutil.Take(notes, web.FrontNotes)): // the page shows these elsewhere
		case d.Kind == care.DueConsent && d.Due > v.Today() && f.Next == domain.Agreed: // it is the work of the stage
		case f.Notes.Find(domain.NoteID(d.ID)) != nil:
			messages = append(messages, v.dueTodo(f, d))
		case d.Due <= v.Today() && d.For != "" && d.For != v.By.User && d.Late == 0: // it is a colleague's next step
			ofOthers = append(ofOthers, v.dueTodo(f, d))
		case d.Due <= v.Today():
			pressing = append(pressing, v.dueTodo(f, d))
		default:
			later = append(later, v.dueTodo(f, d))
		}
	}
	later = append(ofOthers, v.firstTasks(later)...)
	needsSafety := len(taskparts.InCase(f)) > 0 && taskparts.InCase(f)[0].Kind == tasklist.ToProtect
	if !f.Editable() && needsSafety || f.Case.AwaitsHandover() && len(pressing) > 0 { // safety and care wait for no handoff
		next, pressing = pressing[0], pressing[1:]
	}
	if !f.Editable() || f.Case.Died != "" && len(pressing) == 0 {
		return next, slices.Concat(messages, pressing, later)
	}
	if _, sent := taskparts.PlanTask(f); f.Case.Died == "" && (!sent || f.Next != domain.PlanApproved) {
		pressing = append(pressing, nextstep.StageTodo(v.PageRequest, v.Care, v.Accounts, f))
	}
	all := append(pressing, later...)
	return all[0], append(messages, all[1:]...)
}

// toStageWork leads from the task to finish a stage to the form that the stage still needs.
func (v *pageRequest) toStageWork(f web.CaseFile) error {
	todo := nextstep.StageTodo(v.PageRequest, v.Care, v.Accounts, f)
	if todo.Href == "" || !todo.Press.IsZero() { // the case says why, or has the button
		return v.Redirect(v.CasePath())
	}
	return v.Redirect(todo.Href)
}

func asksToRead(d care.Due, notes []caseload.TimelineEntry) bool {
	return slices.ContainsFunc(notes, func(m caseload.TimelineEntry) bool { return care.ID(m.Note.ID) == d.ID })
}

func (v *pageRequest) dueTodo(f web.CaseFile, d care.Due) nextstep.Todo {
	todo := nextstep.Todo{What: taskparts.DueWords(v.PageRequest, d), Day: i18n.Day(v.Ctx, d.Due.In(v.Zone)),
		Button: taskparts.DueLabel(v.PageRequest, d)}
	todo.Detail = format.JoinNonEmpty(strings.Replace(d.At, ":", ".", 1), d.Place)
	if d.For != v.By.User {
		todo.Detail, todo.Button = i18n.Dotted(todo.Detail, f.Names[d.For]), v.T("front.open")
	}
	if f.Can(domain.AddToCase) {
		todo.Href = taskparts.DueLink(v.PageRequest, d)
	}
	if f.MayEdit() && d.Kind == care.DueConsent {
		todo.Button, todo.Form = v.T("next.open.agreement"), func() (templ.Component, error) { return nextstep.AgreementInPlace(v.PageRequest) }
	}
	todo.TagKind, todo.Tag = taskparts.Lateness(v.PageRequest, d)
	return todo
}

// firstTasks ends a long list with a line that leads to the rest.
func (v *pageRequest) firstTasks(all []nextstep.Todo) []nextstep.Todo {
	if len(all) <= frontTasks+1 {
		return all
	}
	rest := nextstep.Todo{What: v.N("today.others", len(all)-frontTasks), Href: v.CasePath(paths.TasksPlace), Button: v.T("front.open")}
	return append(all[:frontTasks], rest)
}
