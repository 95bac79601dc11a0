package tasklist

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/todo"
)

var sectionOrder = []string{
	todo.SectionDanger, todo.SectionEmergency, todo.SectionRisk, todo.SectionUrgent, todo.SectionPriority,
	todo.SectionLate, todo.SectionToday, todo.SectionSoon, todo.SectionUndated,
	todo.SectionUnassigned, todo.SectionDeclined, todo.SectionSign, todo.SectionHandoffs, todo.SectionOther,
	todo.SectionResting, todo.SectionInformation,
}

const (
	// dayLines is how many tasks a Day holds. Each section gets at least sectionLines of
	// them, so that forty late tasks do not hide what is due today.
	dayLines     = 25
	sectionLines = 3
	newsLines    = 5
)

// A Day is the first page of somebody.
type Day struct {
	Sections []DaySection    `json:"sections" doc:"What waits for you; the section with the most urgent errand first"`
	Schedule []todo.TaskItem `json:"schedule,omitempty" doc:"Your tasks of today that have a time, in order"`
	News     []todo.TaskItem `json:"news,omitempty" doc:"What others did in the last three days, newest first"`
	Workers  []Carer         `json:"workers,omitempty" doc:"For supervisors and the head; fewest cases first"`
	Beds     BedCount        `json:"beds,omitzero" doc:"For supervisors and the head"`
	Partial  bool            `json:"partial,omitempty" doc:"A part of what is stored could not be read"`

	Rows      []DayRow `json:"rows,omitempty" doc:"All tasks of the sections as the page shows them: one row for a person or a kind"`
	NewsTotal int      `json:"newsTotal,omitempty" doc:"How much news there is; the errands of the group news are all of it"`
	CaseTasks int      `json:"caseTasks,omitempty" doc:"How many tasks you have in cases, also on later days: see listTasks"`
}

// A DaySection is a group of tasks on the page of the day.
type DaySection struct {
	Name  string          `json:"name"`
	Count int             `json:"count" doc:"How many errands it has in all"`
	Items []todo.TaskItem `json:"items" doc:"The first of them"`
	Next  string          `json:"next,omitempty" doc:"Cursor for the rest: ask for the errands of this section"`
}

// Day returns what waits for by, what happens today and what is new. It shows of a case what
// Tasks shows, and records the read once.
func (x *Index) Day(ctx context.Context, by domain.Actor) (day Day, err error) {
	if err := x.Refresh(ctx); err != nil {
		return day, err
	}
	err = x.lookAtPeople(ctx, by, func(tx *domain.GuardedTx) (_ bool, err error) {
		var tasks []candidate
		if tasks, day.Partial, err = x.selected(tx, by, TaskQuery{}); err != nil {
			return false, err
		}
		if err := x.fillDay(tx, by, tasks, &day); err != nil {
			return false, err
		}
		if isChief(by) && tx.May(domain.Find, nil) == nil {
			if day.Workers, err = x.backlogs(tx, by); err != nil {
				return false, err
			}
			day.Beds, err = x.countBeds(tx)
		}
		return len(day.News) > 0 || slices.ContainsFunc(tasks, candidate.isPrivate), err
	})
	if err != nil {
		return Day{}, fmt.Errorf("read the day: %w", err)
	}
	day.Partial = day.Partial || x.lostRows()
	return day, nil
}

// fillDay adds what every role gets.
func (x *Index) fillDay(tx *domain.GuardedTx, by domain.Actor, tasks []candidate, day *Day) (err error) {
	if day.Sections, err = x.sections(tx, by, tasks); err != nil {
		return err
	}
	if day.Rows, err = x.rows(tx, by, tasks); err != nil {
		return err
	}
	if day.Schedule, err = x.withPersons(tx, by, x.scheduled(tasks)); err != nil {
		return err
	}
	if day.CaseTasks, err = x.countDues(tx, by, by.User, anyDue); err != nil {
		return err
	}
	news, err := x.shownNews(tx, by)
	if err != nil {
		return err
	}
	day.NewsTotal = len(news)
	day.News, err = x.withPersons(tx, by, news[:min(len(news), newsLines)])
	return err
}

// sections divides a sorted list.
func (x *Index) sections(tx *domain.GuardedTx, by domain.Actor, list []candidate) ([]DaySection, error) {
	now, groups := x.cfg.Clock().In(x.cfg.Zone), map[string][]candidate{}
	counts := map[string]int{}
	for i := range list {
		name := sectionOf(list[i].TaskItem, by, now)
		if counts[name]++; counts[name] <= dayLines { // no more can be shown
			groups[name] = append(groups[name], list[i])
		}
	}
	names := slices.DeleteFunc(slices.Clone(sectionOrder), func(name string) bool { return groups[name] == nil })
	spare := dayLines
	for _, group := range groups {
		spare -= min(len(group), sectionLines)
	}
	out := make([]DaySection, 0, len(names))
	for _, name := range names {
		group := groups[name]
		n := min(len(group), sectionLines+max(spare, 0))
		spare -= max(n-sectionLines, 0)
		items, err := x.withPersons(tx, by, group[:n])
		if err != nil {
			return nil, err
		}
		s := DaySection{Name: name, Count: counts[name], Items: items}
		if n < s.Count {
			s.Next = group[n-1].sortKey().Cursor()
		}
		out = append(out, s)
	}
	return out, nil
}

// sectionOf needs now in the zone of the balai.
func sectionOf(e todo.TaskItem, by domain.Actor, now time.Time) string {
	harm := harmOf(&e)
	switch {
	case isAlarm(&e), e.Missed:
		return todo.SectionDanger
	case e.Urgency == domain.Within24h:
		return todo.SectionEmergency
	case e.AtRisk:
		return todo.SectionRisk
	case e.Kind == Resting:
		return todo.SectionResting
	case e.Urgency == domain.Within3d, e.Doubt:
		return todo.SectionUrgent
	case harm < todo.HarmCare:
		return todo.SectionPriority
	case harm == todo.HarmNone:
		return todo.SectionInformation
	case harm == todo.HarmRoutine && e.Due.After(now.AddDate(0, 0, monthDueDays)):
		return todo.SectionSoon
	case isChief(by):
		return cmp.Or(KindOf(e).Section, todo.SectionOther)
	case e.Due.IsZero():
		return todo.SectionUndated
	case e.Due.Before(now):
		return todo.SectionLate
	case !e.Due.After(now.Add(todo.Within)): // a bed that is due tomorrow morning is needed tonight
		return todo.SectionToday
	}
	return todo.SectionSoon
}

func isChief(by domain.Actor) bool {
	return slices.ContainsFunc(by.Roles, func(r domain.Role) bool { return slices.Contains(todo.Chiefs, r) })
}

// scheduled picks the tasks that have a time today.
func (x *Index) scheduled(list []candidate) (out []candidate) {
	today := domain.DayOf(x.cfg.Clock().In(x.cfg.Zone))
	for _, f := range list {
		if !f.At.IsZero() && domain.DayOf(f.At) == today {
			out = append(out, f)
		}
	}
	slices.SortStableFunc(out, func(a, b candidate) int { return a.At.Compare(b.At) })
	return out
}
