package simulatedyear

import (
	"serasi/node/office/tasklist"
)

// checkMornings requires that each role's rows hold all its tasks, and that only danger makes them many.
func (r *run) checkMornings() {
	b := r.cluster.Of(r.year.Balai[0].Code)
	for _, login := range []string{"worker", "supervisor", "head"} {
		var day tasklist.Day
		b.Must(login, "GET", "/day", nil, &day)
		tasks, inRows, ordinary := 0, 0, 0
		for _, s := range day.Sections {
			tasks += s.Count
		}
		for _, row := range day.Rows {
			inRows += row.Count
			if first := row.Tasks[0]; !first.AtRisk && !tasklist.IsDanger(first) {
				ordinary++
			}
		}
		r.Logf("%v: the %s has %d tasks in %d rows", r.today, login, tasks, len(day.Rows))
		if inRows != tasks || ordinary > tasklist.UsualRows {
			r.Errorf("the %s has %d of %d tasks in rows, and %d rows without danger", login, inRows, tasks, ordinary)
		}
	}
}
