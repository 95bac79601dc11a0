package taskparts

import (
	"serasi/node/domain/care"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
	"serasi/node/web"
	"serasi/node/web/ui"
)

// Link leads to the form that ends a task, and from there back to this page.
func Link(v *web.PageRequest, e todo.TaskItem) string {
	if e.Acknowledge || tasklist.KindOf(e).LeadsOn {
		return e.Form
	}
	return v.TaskLink(e.Form, e.Key)
}

// Button ends a task, or opens the form that does.
func Button(v *web.PageRequest, e todo.TaskItem) ui.Act {
	if !e.Acknowledge {
		return ui.GoTo(Link(v, e), TaskAct(v, e))
	}
	label := v.T("notice.drop")
	if v.HasText("task.done." + e.Kind) {
		label = v.T("task.done." + e.Kind)
	}
	return ui.PostTo("/pemberitahuan", label, "key", e.Key, "kembali", v.Here())
}

// DueLink is Link for a task of a case.
func DueLink(v *web.PageRequest, d care.Due) string {
	return v.TaskLink(tasklist.FormOfDue(d), tasklist.KeyOfDue(d))
}

// DueLabel is the label of the button that leads to DueLink.
func DueLabel(v *web.PageRequest, d care.Due) string {
	return TaskAct(v, todo.TaskItem{Kind: tasklist.IsDue + " " + d.Kind})
}
