package tasklistui

import (
	"errors"
	"net/url"

	"serasi/node/domain"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
	"serasi/node/web"
	"serasi/node/web/parts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/taskparts"
	"serasi/node/web/ui"
)

const (
	queryGroup = "kelompok"
	queryNext  = "berikut" // the key of the task to open
)

// groupPath lists the tasks of a folded row. With a key it opens the form of that task.
func groupPath(group, key string) string {
	query := url.Values{queryGroup: {group}}
	if key != "" {
		query.Set(queryNext, key)
	}
	return paths.WithQuery("/", query)
}

// leadsToNext reports whether a task ends with a form after which the user is free for the next.
func leadsToNext(e todo.TaskItem) bool {
	return !e.Acknowledge && !e.Secret && !tasklist.KindOf(e).LeadsOn
}

// linkInGroup opens the form of the first task. Saving leads to the second, so a task that was skipped stays skipped.
// Without a second it leads to what is left of the group.
func linkInGroup(group string, tasks []todo.TaskItem) string {
	then := groupPath(group, "")
	if len(tasks) > 1 {
		then = groupPath(group, tasks[1].Key)
	}
	return web.TaskLinkThen(tasks[0].Form, tasks[0].Key, then)
}

// openNextTask looks the task up again, because a colleague may have done it meanwhile.
func (v *pageRequest) openNextTask() error {
	group := v.Query(queryGroup)
	page, err := v.Tasks.TaskItems(v.Ctx, v.By, tasklist.TaskQuery{Group: group, From: v.Query(queryNext), Limit: 2})
	if err != nil {
		return err
	}
	if len(page.Items) == 0 || !leadsToNext(page.Items[0]) {
		return v.Redirect(groupPath(group, ""))
	}
	web.AddToFlash(v.PageRequest, v.T("today.fold.next", "n", page.Total))
	return v.Redirect(linkInGroup(group, page.Items))
}

// showMoreTasks lists the tasks of a folded row.
func (v *pageRequest) showMoreTasks() error {
	q := tasklist.TaskQuery{Group: v.Query(queryGroup), Cursor: v.Query("dari"), Limit: parts.MostTasks}
	page, err := v.Tasks.TaskItems(v.Ctx, v.By, q)
	if errors.Is(err, domain.Invalid) || err == nil && len(page.Items) == 0 { // all is done, or the address is truncated
		return v.Redirect("/")
	}
	return v.Present(err, ui.PageProps{Title: v.T("today.title")}, moreTasksBody(v, q, page))
}

func (v *pageRequest) listTitle(q tasklist.TaskQuery, first todo.TaskItem) string {
	switch {
	case q.Group == tasklist.GroupNews:
		return v.T("today.section.information")
	case q.Group != "":
		return v.kindTitle(first)
	}
	return v.T("today.list")
}

// listLine is the line of the first task.
func (v *pageRequest) listLine(group string, tasks []todo.TaskItem) (string, ui.LineProps) {
	if group == tasklist.GroupNews {
		return v.newsLine(tasks[0])
	}
	title, p := v.taskItemLine(tasks[0], nil)
	if group != "" && leadsToNext(tasks[0]) {
		p.Act = ui.GoTo(linkInGroup(group, tasks), taskparts.TaskAct(v.PageRequest, tasks[0]))
	}
	return title, p
}
