package taskparts

import (
	"context"

	"serasi/node/domain"
	"serasi/node/office/tasklist"
	"serasi/node/web"
)

// Source adapts the task index to the frame of the pages.
type Source struct{ *tasklist.Index }

var _ web.TaskCourses = Source{}

// InCase returns what waits in a case, whoever is waited for.
func (s Source) InCase(ctx context.Context, by domain.Actor, id domain.CaseID) (web.CaseTasks, error) {
	page, err := s.Errands(ctx, by, tasklist.ErrandQuery{Case: id})
	return caseTasks(page.Items), err
}

type caseTasks []tasklist.Errand

func (tasks caseTasks) Pages() (addresses []string) {
	for _, e := range tasks {
		if e.Kind != tasklist.HalfTyped {
			addresses = append(addresses, e.Page())
		}
	}
	return addresses
}

// InCase returns the tasks that CaseFileWithWaits has read.
func InCase(f web.CaseFile) []tasklist.Errand {
	tasks, _ := f.Waits.(caseTasks)
	return tasks
}

// PlanErrand is the task to approve the plan, if that waits for somebody.
func PlanErrand(f web.CaseFile) (tasklist.Errand, bool) {
	return domain.First(InCase(f), func(e tasklist.Errand) bool { return e.Kind == tasklist.ToApprove })
}
