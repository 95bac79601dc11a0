package tasklist

import (
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/todo"
	"serasi/node/platform/access"
)

// Removed begins the kinds of task about what another balai has removed or ended here. A caseload.RemovalKind follows.
const Removed = "removed "

func removedKind(kind caseload.RemovalKind) string { return Removed + string(kind) }

// ofRemovals tells the lead and each nurse. A notice outlasts no acknowledgement, so it is shown to each of them once.
func ofRemovals(r *todo.Reader) (list []todo.Task, _ error) {
	id := domain.CaseID(r.Owner)
	notices, err := caseload.RemovalNotices(r.Tx, id)
	if err != nil || len(notices) == 0 {
		return nil, err
	}
	c, err := r.About(id)
	if err != nil || c == nil {
		return nil, err
	}
	if c.State == domain.HandedOver {
		return nil, nil
	}
	if c.Died != "" { // only the end of care is left to check, until the death is taken back
		notices = slices.DeleteFunc(notices, func(n caseload.RemovalNotice) bool { return n.Kind != caseload.RemovedCare })
	}
	nurses, err := access.NursesOf(r.Tx, id, r.Staff)
	if err != nil {
		return nil, err
	}
	for _, notice := range notices {
		// The task about a removal already asks to check what rests on it.
		saysMore := func(n caseload.RemovalNotice) bool { return n.Kind != notice.Kind && n.At.Equal(notice.At) }
		if notice.Kind != caseload.RemovedEntry || !slices.ContainsFunc(notices, saysMore) {
			list = append(list, ofRemoval(r, *c, notice, nurses)...)
		}
	}
	return list, nil
}

func ofRemoval(r *todo.Reader, c domain.Case, notice caseload.RemovalNotice, nurses []domain.UserID) []todo.Task {
	page := string(c.ID)
	if notice.Kind == caseload.RemovedMedicine || notice.Kind == caseload.RemovedAllergy {
		page += "/obat"
	}
	endOfDay := r.EndOfDay(domain.DayOf(notice.At.In(r.Zone)))
	forLead := todo.Task{
		TaskItem: todo.TaskItem{
			Kind: removedKind(notice.Kind), Case: c.ID, Number: c.Number, Path: "/kasus/" + page, Since: notice.At, Due: endOfDay,
		},
		For:   r.Staff.FirstActiveOrChiefs(domain.ReadCase, c.Lead),
		Until: notice.At.Add(keptAcknowledged),
	}
	forNurses := forLead
	forNurses.Path, forNurses.For = "/dampingan/"+page, todo.Assignees{May: access.Assist, Not: c.Lead}
	if notice.Kind == caseload.RemovedCare { // whoever has left the team with the bed is told, but not who it is
		nurses = slices.Concat(nurses, notice.Nurses)
		forNurses.Path, forNurses.For.Still = "/", true
	}
	forNurses.For.Users = r.Staff.Active(nurses...)
	if len(forNurses.For.Users) == 0 {
		return []todo.Task{forLead}
	}
	return []todo.Task{forLead, forNurses}
}

// ChartRestored is the kind of task for doses or allergies that the node has taken over from a former data folder.
const ChartRestored = "chart restored"

// ofChartNotices reads the row of a case that says what has changed without anybody here doing it.
func ofChartNotices(r *todo.Reader) ([]todo.Task, error) {
	removals, err := ofRemovals(r)
	if err != nil {
		return nil, err
	}
	restored, err := ofRestoredChart(r)
	return append(removals, restored...), err
}

// ofRestoredChart tells the lead and each nurse once, because they may have planned doses with a chart that lacked some.
func ofRestoredChart(r *todo.Reader) ([]todo.Task, error) {
	id := domain.CaseID(r.Owner)
	at, err := caseload.ChartRestoredAt(r.Tx, id)
	if err != nil {
		return nil, err
	}
	if at.IsZero() {
		return nil, nil
	}
	c, err := r.About(id)
	if err != nil {
		return nil, err
	}
	if c == nil || !c.InCare() || c.Died != "" {
		return nil, nil
	}
	chart := string(id) + "/obat"
	forLead := todo.Task{
		TaskItem: todo.TaskItem{Kind: ChartRestored, Case: id, Number: c.Number, Path: "/kasus/" + chart, Since: at, Due: at.Add(todo.AtOnce)},
		For:      r.Staff.FirstActiveOrChiefs(domain.ReadCase, c.Lead),
		Until:    at.Add(todo.Week),
	}
	nurses, err := access.NursesOf(r.Tx, id, r.Staff)
	if err != nil {
		return nil, err
	}
	nurses = r.Staff.Active(nurses...)
	if len(nurses) == 0 {
		return []todo.Task{forLead}, nil
	}
	forNurses := forLead
	forNurses.Path, forNurses.For = "/dampingan/"+chart, todo.Assignees{Users: nurses, May: access.Assist, Not: c.Lead}
	return []todo.Task{forLead, forNurses}, nil
}
