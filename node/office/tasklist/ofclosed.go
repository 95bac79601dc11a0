package tasklist

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/todo"
)

// LeftOver is the kind of TaskItem about a closed case in which something is due for a colleague who has left.
const LeftOver = "left over"

// visitLapsesAfter is how many days late a visit of after-care is still passed on: by then the next one is due.
const visitLapsesAfter = 90

// ofLeftOver passes each such task to the chiefs. A closed case asks for no new worker, so it would
// otherwise wait for nobody.
func (r *reader) ofLeftOver(c domain.Case, dues []care.Due) (list []todo.Task) {
	for _, d := range dues {
		isVisit := d.Kind == care.DueAftercare
		if len(r.staff.Active(d.For)) > 0 || isVisit && d.For == "" && c.From == "" { // an imported case may never have had a worker
			continue
		}
		w := todo.Task{
			TaskItem: todo.TaskItem{
				Kind: LeftOver, Case: c.ID, Number: c.Number, Words: d.What, Path: "/kasus/" + string(c.ID) + "/tugas", Due: r.endOfDay(d.Due),
			},
			For:  todo.Assignees{Roles: todo.Chiefs, May: domain.ReadCase},
			From: d.Due.Plus(-todo.DaysAhead).In(r.cfg.Zone),
		}
		if isVisit {
			w.Until = r.endOfDay(d.Due.Plus(visitLapsesAfter))
		}
		list = append(list, w)
	}
	return list
}

func (r *reader) endOfDay(d domain.Day) time.Time { return d.Plus(1).In(r.cfg.Zone).Add(-time.Minute) }
