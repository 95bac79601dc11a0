package tasklist

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/todo"
)

// A Part is a heading of the page of the day.
type Part string

// The parts, in the order of the page.
const (
	PartFirst       Part = "first"    // risk, urgency, safety and legal duties
	PartSchedule    Part = "schedule" // today's appointments
	PartNow         Part = "now"
	PartRoutine     Part = "routine" // only folded rows
	PartLater       Part = "later"
	PartInformation Part = "information"
)

var partOrder = []Part{PartFirst, PartSchedule, PartNow, PartRoutine, PartLater, PartInformation}

func (p Part) compare(q Part) int { return slices.Index(partOrder, p) - slices.Index(partOrder, q) }

// GroupNews is the TaskQuery.Group that lists all news.
const GroupNews = "news"

// UsualRows is how many rows a day should have. Danger, or many different kinds of task, can give more.
const UsualRows = 15

const (
	foldFrom    = 4 // tasks of one kind; fewer fold only on a full day
	namesInFold = 3
	// mostEmergencies is how many emergencies without a risk mark get a row each. After a disaster there are hundreds.
	mostEmergencies = 25
)

// A DayRow has the tasks about one person, or stands for many tasks of one kind.
type DayRow struct {
	Part  Part            `json:"part" doc:"first, schedule, now, routine, later or information"`
	Tasks []todo.TaskItem `json:"tasks" doc:"The most pressing first. A folded row has only its first three"`
	Group string          `json:"group,omitempty" doc:"Set if the row is folded: ask for the errands of this group"`
	Count int             `json:"count" doc:"How many tasks it stands for"`
	Late  int             `json:"late,omitempty" doc:"How many of them are overdue"`
}

// IsDanger reports whether somebody may be hurt if t waits.
func IsDanger(t todo.TaskItem) bool {
	return tierOf(&t) <= tierEmergency || KindOf(t).Harm == todo.HarmSafety
}

// person is equal for the tasks that the reader may know to be about one person.
func (f *candidate) person() string { return cmp.Or(string(f.on.id), string(f.Handoff), f.at) }

// assignRows gives each task of a sorted list its part and group. No task of a person in danger has a group.
func assignRows(list []candidate, by domain.Actor, now time.Time) {
	inDanger, emergencies := map[string]bool{}, 0
	for i := range list {
		switch f := &list[i]; {
		case f.AtRisk, kindOf(&f.TaskItem).Harm == todo.HarmSafety:
			inDanger[f.person()] = true
		case f.Urgency == domain.Within24h && emergencies < mostEmergencies:
			inDanger[f.person()] = true
			emergencies++
		}
	}
	for i := range list {
		f := &list[i]
		f.part = partOf(f.TaskItem, by, now)
		if !inDanger[f.person()] && f.Count == 0 {
			f.group = f.groupName(now)
		}
	}
}

func partOf(e todo.TaskItem, by domain.Actor, now time.Time) Part {
	switch sectionOf(e, by, now) {
	case todo.SectionDanger, todo.SectionEmergency, todo.SectionRisk, todo.SectionUrgent, todo.SectionPriority:
		return PartFirst
	case todo.SectionSoon, todo.SectionResting:
		return PartLater
	case todo.SectionInformation:
		return PartInformation
	}
	if !e.At.IsZero() && domain.DayOf(e.At) == domain.DayOf(now) {
		return PartSchedule
	}
	return PartNow
}

// groupName is part of an address, so it holds nothing that somebody wrote.
func (f *candidate) groupName(now time.Time) string {
	switch {
	case f.Secret:
		return f.Kind + ".secret" + string(f.Urgency)
	case f.Urgency != "":
		return f.Kind + "." + string(f.Urgency)
	case f.part == PartSchedule:
		return f.Kind + "." + f.At.Format("1504")
	case f.Kind == IsDue && domain.DayOf(f.Due) == domain.DayOf(now): // a backlog must not hide what was planned for today
		return f.Kind + ".today"
	}
	return f.Kind
}

// A rowPlan is a DayRow before its people are named.
type rowPlan struct {
	part  Part
	group string
	tasks []*candidate
}

// planRows folds each group that has at least so many tasks and is about several people. It joins the other tasks by person.
func planRows(list []candidate, least int) (rows []*rowPlan) {
	sizes, firstPerson, ofSeveral := map[string]int{}, map[string]string{}, map[string]bool{}
	for i := range list {
		f := &list[i]
		sizes[f.group]++
		firstPerson[f.group] = cmp.Or(firstPerson[f.group], f.person())
		if f.person() != firstPerson[f.group] {
			ofSeveral[f.group] = true
		}
	}
	type rowKey struct{ group, person string }
	known := map[rowKey]*rowPlan{}
	for i := range list {
		f := &list[i]
		key := rowKey{person: f.person()}
		if f.group != "" && sizes[f.group] >= least && ofSeveral[f.group] {
			key = rowKey{group: f.group}
		}
		if known[key] == nil {
			known[key] = &rowPlan{group: key.group}
			rows = append(rows, known[key])
		}
		known[key].tasks = append(known[key].tasks, f)
	}
	sortRows(rows)
	return rows
}

// sortRows gives each row the part of its most pressing task.
func sortRows(rows []*rowPlan) {
	for _, row := range rows {
		if row.group == "" {
			slices.SortStableFunc(row.tasks, func(a, b *candidate) int { return a.part.compare(b.part) })
		}
		row.part = row.tasks[0].part
		if row.group != "" && (row.part == PartNow || row.part == PartLater) {
			row.part = PartRoutine
		}
	}
	slices.SortStableFunc(rows, func(a, b *rowPlan) int {
		return cmp.Or(a.part.compare(b.part), cmp.Compare(a.tasks[0].at, b.tasks[0].at))
	})
}

// rows puts every task of a sorted list into one row.
func (x *Index) rows(tx *domain.GuardedTx, by domain.Actor, list []candidate) (rows []DayRow, err error) {
	now := x.cfg.Clock().In(x.cfg.Zone)
	assignRows(list, by, now)
	plans := planRows(list, foldFrom)
	for least := foldFrom - 1; least > 1 && len(plans) > UsualRows; least-- {
		if tighter := planRows(list, least); len(tighter) < len(plans) {
			plans = tighter
		}
	}
	for _, plan := range plans {
		row := DayRow{Part: plan.part, Group: plan.group, Count: len(plan.tasks)}
		var named []candidate
		for i, f := range plan.tasks {
			if !f.Due.IsZero() && f.Due.Before(now) {
				row.Late++
			}
			if plan.group == "" || i < namesInFold {
				named = append(named, *f)
			}
		}
		if row.Tasks, err = x.withPersons(tx, by, named); err != nil {
			return nil, err
		}
		rows = append(rows, row)
	}
	return rows, nil
}
