package tasklist

import (
	"serasi/node/domain"
	"serasi/node/platform/access"
)

// UnitToConfirm is the kind of the task to decide what a supervisor without a unit may open. Words holds their name.
const UnitToConfirm = "one unit"

func (r *reader) ofUser(_ *entry, u domain.User) ([]AssignedTask, error) {
	tasks := ofAccount(u)
	if !access.SupervisesNoUnit(u) {
		return tasks, nil
	}
	confirmed, err := access.HasOneUnit(r.tx)
	if err != nil || confirmed {
		return tasks, err
	}
	who := Assignees{Roles: []domain.Role{domain.Head}}
	return append(tasks, AssignedTask{TaskItem: TaskItem{Kind: UnitToConfirm, Words: u.Name, Path: "/unit-kerja"}, For: who}), nil
}
