package taskparts

import (
	"context"

	"serasi/node/domain"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
	"serasi/node/web"
)

// Source adapts the task index to the frame of the pages.
type Source struct{ *tasklist.Index }

var _ web.TaskCourses = Source{}

// InCase returns what waits in a case, whoever is waited for.
func (s Source) InCase(ctx context.Context, by domain.Actor, id domain.CaseID) (web.CaseTasks, error) {
	page, err := s.TaskItems(ctx, by, tasklist.TaskQuery{Case: id})
	return caseTasks(page.Items), err
}

type caseTasks []todo.TaskItem

func (tasks caseTasks) Pages() (addresses []string) {
	for _, e := range tasks {
		if e.Kind != tasklist.HalfTyped {
			addresses = append(addresses, e.Page())
		}
	}
	return addresses
}

// InCase returns the tasks that CaseFileWithTasks has read.
func InCase(f web.CaseFile) []todo.TaskItem {
	tasks, _ := f.Tasks.(caseTasks)
	return tasks
}

// PlanTask is the task to approve the plan, if that waits for somebody.
func PlanTask(f web.CaseFile) (todo.TaskItem, bool) {
	return domain.First(InCase(f), func(e todo.TaskItem) bool { return e.Kind == tasklist.ToApprove })
}
