package tasklist

import (
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/todo"
)

// VisitUnfiled is a visit from a telephone that its holder has put into no case for a week.
const VisitUnfiled = "visit unfiled"

// ofUnfiledVisit climbs to the head: the holder may be ill, or may have left.
func ofUnfiledVisit(r *todo.Reader, d caseload.Draft) []todo.Task {
	if !d.IsVisit() {
		return nil
	}
	return []todo.Task{{
		TaskItem: todo.TaskItem{Kind: VisitUnfiled, Words: r.Staff[d.By].Name, Path: "/lapangan", Since: d.At},
		For:      todo.Assignees{Roles: []domain.Role{domain.Head}},
		From:     d.At.AddDate(0, 0, caseload.UnfiledDays),
	}}
}
