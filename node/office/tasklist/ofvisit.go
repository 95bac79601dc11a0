package tasklist

import (
	"serasi/node/cases/caseload"
	"serasi/node/domain"
)

// VisitUnfiled is a visit from a telephone that its holder has put into no case for a week.
const VisitUnfiled = "visit unfiled"

// ofUnfiledVisit climbs to the head: the holder may be ill, or may have left.
func (r *reader) ofUnfiledVisit(d caseload.Draft) []AssignedTask {
	if !d.IsVisit() {
		return nil
	}
	return []AssignedTask{{
		TaskItem: TaskItem{Kind: VisitUnfiled, Words: r.staff[d.By].Name, Path: "/lapangan", Since: d.At},
		For:      Assignees{Roles: []domain.Role{domain.Head}},
		From:     d.At.AddDate(0, 0, caseload.UnfiledDays),
	}}
}
