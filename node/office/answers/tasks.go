package answers

import (
	"serasi/node/domain"
	"serasi/node/domain/todo"
	"serasi/node/platform/access"
)

// ToAgreeAgain is the kind of the task to decide anew about a question, after a restore has ended the head's agreement.
const ToAgreeAgain = "agree again"

// Tasks returns what the feature adds to the task lists.
func Tasks() todo.Provider {
	return todo.Provider{
		Kinds:   map[string]todo.Kind{ToAgreeAgain: {Harm: todo.HarmRoutine}},
		Sources: []todo.Source{todo.Rows(repliesTable.ReadOnly, ofDecision, 0)},
	}
}

func ofDecision(r *todo.Reader, d decision) ([]todo.Task, error) {
	cameBack, err := access.CameBackAt(r.Tx)
	if err != nil {
		return nil, err
	}
	if d.holds(cameBack) {
		return nil, nil
	}
	return []todo.Task{{
		TaskItem: todo.TaskItem{Kind: ToAgreeAgain, Path: "/tanya-balai/" + r.ID + "/jawaban", Since: cameBack},
		For:      todo.Assignees{Roles: []domain.Role{domain.Head}, May: domain.SignReport},
	}}, nil
}
