package tasklist

import (
	"serasi/node/domain"
	"serasi/node/domain/todo"
	"serasi/node/platform/access"
)

// UnitToConfirm is the kind of the task to decide what a supervisor without a unit may open. Words holds their name.
const UnitToConfirm = "one unit"

func ofUser(r *todo.Reader, u domain.User) ([]todo.Task, error) {
	tasks := ofAccount(u)
	if !access.SupervisesNoUnit(u) {
		return tasks, nil
	}
	confirmed, err := access.HasOneUnit(r.Tx)
	if err != nil || confirmed {
		return tasks, err
	}
	who := todo.Assignees{Roles: []domain.Role{domain.Head}}
	return append(tasks, todo.Task{TaskItem: todo.TaskItem{Kind: UnitToConfirm, Words: u.Name, Path: "/unit-kerja"}, For: who}), nil
}
