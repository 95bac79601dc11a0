package tasklistui

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
	"serasi/node/web/parts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/parts/taskparts"
	"serasi/node/web/ui"
)

func rowsOf(day tasklist.Day, part tasklist.Part) []tasklist.DayRow {
	return sliceutil.Filter(day.Rows, func(row tasklist.DayRow) bool { return row.Part == part })
}

// headingKind is red only above somebody in danger.
func headingKind(rows []tasklist.DayRow, own ownDay) string {
	inDanger := func(row tasklist.DayRow) bool { return row.Tasks[0].AtRisk || tasklist.IsDanger(row.Tasks[0]) }
	if len(own.atRisk) > 0 || slices.ContainsFunc(rows, inDanger) {
		return ui.Urgent
	}
	return ""
}

func hasSuggestion(rows []tasklist.DayRow, workers []tasklist.Carer) bool {
	return slices.ContainsFunc(rows, func(row tasklist.DayRow) bool {
		return row.Group == "" && slices.ContainsFunc(row.Tasks, func(e todo.TaskItem) bool {
			_, found := suggestedWorker(e, workers)
			return found
		})
	})
}

// staysInSight reports whether a person's further task is shown without a click.
func (v *pageRequest) staysInSight(e todo.TaskItem) bool {
	routine := strings.HasPrefix(e.Kind, tasklist.IsDue) || e.Kind == tasklist.Resting
	return !routine || tasklist.IsDanger(e) || e.Urgency != "" || !e.At.IsZero() && v.DaysUntil(e.At) == 0
}

// kindTitle says what all tasks of e's group have in common.
func (v *pageRequest) kindTitle(e todo.TaskItem) string { return v.Code("errand", e.Kind) }

// foldedLine stands for many tasks of one kind. Its title lists them, and its button starts with the first.
func (v *pageRequest) foldedLine(row tasklist.DayRow) (string, ui.LineProps) {
	first := row.Tasks[0]
	p := ui.LineProps{Href: groupPath(row.Group, ""), What: v.namesIn(row), Late: row.Late > 0}
	p.TagKind, p.Tag = v.taskTag(first)
	p.When, _ = taskparts.TaskWhen(v.PageRequest, first)
	if p.Late {
		p.When = v.T("today.fold.late", "n", row.Late)
	}
	if p.Late && row.Part == tasklist.PartSchedule {
		p.WhenNote = v.HourAndMinute(first.At)
	}
	p.Act = ui.GoTo(p.Href, v.T("today.fold.list"))
	if leadsToNext(first) {
		p.Act = ui.GoTo(linkInGroup(row.Group, row.Tasks), v.T("today.fold.start"))
	}
	return parts.WithCount(v.PageRequest, v.kindTitle(first), row.Count), p
}

func (v *pageRequest) namesIn(row tasklist.DayRow) string {
	all := sliceutil.Map(row.Tasks, func(e todo.TaskItem) string { return cmp.Or(e.Name, e.Number) })
	names := format.JoinNonEmpty(slices.Compact(all)...)
	switch rest := row.Count - len(row.Tasks); {
	case names == "" && row.Tasks[0].Secret:
		return v.T("errand.secret")
	case names != "" && rest > 0:
		return v.T("today.fold.names", "names", names, "n", rest)
	}
	return names
}

// workersInSight is how many workers the side shows before it folds the rest.
const workersInSight = 10

// byBacklog puts the workers with most overdue tasks first.
func byBacklog(workers []tasklist.Carer) (first, rest []tasklist.Carer) {
	workers = slices.Clone(workers)
	slices.SortStableFunc(workers, func(a, b tasklist.Carer) int { return cmp.Or(b.Late-a.Late, b.Cases-a.Cases) })
	first = sliceutil.Take(workers, workersInSight)
	return first, workers[len(first):]
}
