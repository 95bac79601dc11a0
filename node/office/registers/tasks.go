package registers

import (
	"serasi/node/domain"
	"serasi/node/domain/todo"
)

// ToHear is the kind of task for a complaint that waits for an answer.
const ToHear = "complaint"

var taskKinds = map[string]todo.Kind{
	ToHear: {Harm: todo.HarmCare, Inbox: domain.ReadReport},
}

// Tasks returns what the feature adds to the task lists.
func Tasks() todo.Provider {
	return todo.Provider{Kinds: taskKinds, Sources: []todo.Source{todo.Rows(ComplaintsTable.ReadOnly, ofComplaint, 0)}}
}

// ofComplaint returns for whom a complaint waits.
func ofComplaint(r *todo.Reader, c Complaint) ([]todo.Task, error) {
	if !c.Answered.IsZero() {
		return nil, nil
	}
	e := todo.TaskItem{Kind: ToHear, Path: "/pengaduan/" + c.ID, Since: c.At}
	return r.Staff.Escalate(e, domain.WriteReport, domain.Supervisor, todo.Chiefs, c.At.Add(todo.Week)), nil
}
