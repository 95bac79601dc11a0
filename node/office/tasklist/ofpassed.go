package tasklist

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/todo"
)

// TasksPassed tells a lead that the tasks of a colleague who can no longer open the case are now the lead's.
// Words is that colleague.
const TasksPassed = "tasks passed"

// recheckAccessEvery is how late the index may notice that a grant or a place in a team has run out, which writes no row.
const recheckAccessEvery = 10 * time.Minute

// hasDelegated reports whether a task is, or was, for somebody other than the lead.
func hasDelegated(dues []care.Due, lead domain.UserID) bool {
	return slices.ContainsFunc(dues, func(d care.Due) bool { return d.For != lead || d.PassedFrom != "" })
}

// ofPassedTasks is empty for a case without a lead, which asks the supervisors and the head for one.
func (r *reader) ofPassedTasks(c domain.Case, dues []care.Due) (list []todo.Task) {
	lead := r.staff.Active(c.Lead)
	var from []domain.UserID
	for _, d := range dues {
		if len(lead) == 0 || d.PassedFrom == "" || slices.Contains(from, d.PassedFrom) {
			continue
		}
		from = append(from, d.PassedFrom)
		e := todo.TaskItem{Kind: TasksPassed, Case: c.ID, Number: c.Number, Words: r.staff[d.PassedFrom].Name}
		e.Path = "/kasus/" + string(c.ID) + "/tugas"
		list = append(list, todo.Task{TaskItem: e, For: todo.Assignees{Users: lead, May: domain.ReadCase}})
	}
	return list
}
