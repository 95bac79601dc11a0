package caseload

import (
	"serasi/node/domain/care"
)

// TaskCounts say how long a list of tasks is, and how long it would be with one filter changed.
type TaskCounts struct {
	Listed int
	Late   int
	Kinds  map[string]int // "" counts all kinds
}

// narrowTasks applies the filters Kind and Late of q, in place.
func narrowTasks(all []care.Due, q care.TaskQuery) ([]care.Due, TaskCounts) {
	list := all[:0]
	counts := TaskCounts{Kinds: map[string]int{}}
	for _, d := range all {
		ofKind := q.Kind == "" || q.Kind == d.Kind
		if ofKind && d.Late > 0 {
			counts.Late++
		}
		if q.Late && d.Late == 0 {
			continue
		}
		counts.Kinds[d.Kind]++
		counts.Kinds[""]++
		if ofKind {
			list = append(list, d)
		}
	}
	counts.Listed = len(list)
	return list, counts
}
