package taskparts

import (
	"context"

	"serasi/node/casework"
	"serasi/node/waits"
	"serasi/node/web"
)

// Source adapts the task index to the frame of the pages.
type Source struct{ *waits.Index }

var _ web.TaskCourses = Source{}

// InCase returns what waits in a case, whoever is waited for.
func (s Source) InCase(ctx context.Context, by casework.Actor, id casework.CaseID) (web.CaseTasks, error) {
	page, err := s.Errands(ctx, by, waits.ErrandQuery{Case: id})
	return caseTasks(page.Items), err
}

type caseTasks []waits.Errand

func (tasks caseTasks) Pages() (addresses []string) {
	for _, e := range tasks {
		if e.Kind != waits.HalfTyped {
			addresses = append(addresses, e.Page())
		}
	}
	return addresses
}

// InCase returns the tasks that CaseFileWithWaits has read.
func InCase(f web.CaseFile) []waits.Errand {
	tasks, _ := f.Waits.(caseTasks)
	return tasks
}

// PlanErrand is the task to approve the plan, if that waits for somebody.
func PlanErrand(f web.CaseFile) (waits.Errand, bool) {
	return casework.First(InCase(f), func(e waits.Errand) bool { return e.Kind == waits.ToApprove })
}
