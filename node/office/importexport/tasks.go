package importexport

import (
	"serasi/node/domain"
	"serasi/node/domain/todo"
)

// ToImport is the kind of task for a table that waits for whoever brought it.
const ToImport = "import"

var taskKinds = map[string]todo.Kind{
	ToImport: {Harm: todo.HarmRoutine, LeadsOn: true},
}

// Tasks returns what the feature adds to the task lists.
func Tasks() todo.Provider {
	return todo.Provider{Kinds: taskKinds, Sources: []todo.Source{todo.Rows(importsTable.ReadOnly, ofUpload, 0)}}
}

// ofUpload returns for whom a table waits that is to become cases.
func ofUpload(r *todo.Reader, u Upload) ([]todo.Task, error) {
	if u.State != ImportMapping && u.State != ImportChecked {
		return nil, nil
	}
	return []todo.Task{{
		TaskItem: todo.TaskItem{Kind: ToImport, Path: "/impor/" + string(u.ID), Since: u.Changed},
		For:      r.Staff.FirstActiveOrChiefs(domain.PrepareImport, u.By),
	}}, nil
}
