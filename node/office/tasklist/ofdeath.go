package tasklist

import (
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/todo"
)

// ToCloseAfterDeath is the kind of task for a case that is still open after its person has died.
const ToCloseAfterDeath = "death close"

// deathTakenBack returns when a death was last taken back in the case of somebody who is alive, or zero.
func deathTakenBack(r *todo.Reader, id domain.CaseID) (time.Time, error) {
	if id == "" {
		return time.Time{}, nil
	}
	steps, err := domain.StepsTable.Rows(r.Tx, id)
	if err != nil {
		return time.Time{}, err
	}
	return caseload.Bundle{Steps: steps}.DeathTakenBack(), nil
}

// ofDeath is all that waits in the case of somebody who has died. One on offer waits until that has ended.
func (r *reader) ofDeath(c domain.Case) []todo.Task {
	if c.State != domain.Open {
		return nil
	}
	e := todo.TaskItem{
		Kind: ToCloseAfterDeath, Case: c.ID, Number: c.Number, Path: "/kasus/" + string(c.ID) + "/kematian", Since: c.Died.In(r.cfg.Zone),
	}
	who := todo.Assignees{Roles: todo.Chiefs, May: domain.ReadCase}
	if r.staff.Works(c.Lead) {
		who = todo.Assignees{Users: []domain.UserID{c.Lead}, May: domain.ReadCase}
	}
	return []todo.Task{{TaskItem: e, For: who}}
}
