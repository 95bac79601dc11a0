package tasklist

import (
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/todo"
)

// The kinds of tasks to ask the person whether somebody may hear how they are.
const (
	AskForFamily  = "may tell asker"   // who asked from home; Words holds the number of the request
	AskForPartner = "may tell partner" // Words holds its name
)

// ofUnasked lets the lead ask until the person has said yes or no. It has no deadline: somebody may
// be too ill to answer. It names no asker, because every reader of a case sees what waits in it.
func (r *reader) ofUnasked(c domain.Case) (list []todo.Task, _ error) {
	if r.cfg.Unasked == nil || !r.staff.Works(c.Lead) { // first the case needs a worker
		return nil, nil
	}
	people, err := r.cfg.Unasked(r.tx, c)
	for _, a := range people {
		e := todo.TaskItem{Kind: AskForFamily, Words: a.Number, Case: c.ID, Number: c.Number, Since: a.Asked}
		if e.Path = "/kasus/" + string(c.ID) + "/orang?tanya=" + string(a.ID); a.Came == care.ByReferral {
			e.Kind, e.Words = AskForPartner, a.Office
		}
		list = append(list, todo.Task{TaskItem: e, For: todo.Assignees{Users: []domain.UserID{c.Lead}, May: domain.WriteCase}})
	}
	return list, err
}
