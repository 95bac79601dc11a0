package merger

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/todo"
)

// MergerToApprove is the kind of the head's task to approve a merger, at the merged balai and at its successor.
const MergerToApprove = "merger"

var taskKinds = map[string]todo.Kind{
	MergerToApprove: {Harm: todo.HarmCare, Section: todo.SectionSign},
}

// Tasks returns what the feature adds to the task lists.
func Tasks() todo.Provider {
	return todo.Provider{Kinds: taskKinds, Sources: []todo.Source{todo.Setting(SettingsRow, ofMergers, 0)}}
}

func ofMergers(_ *todo.Reader, records []record) ([]todo.Task, error) {
	awaitsApproval := slices.ContainsFunc(records, func(r record) bool { return !r.Done && r.Approved.IsZero() })
	if !awaitsApproval {
		return nil, nil
	}
	head := todo.Assignees{Roles: []domain.Role{domain.Head}, May: domain.Offer}
	return []todo.Task{{TaskItem: todo.TaskItem{Kind: MergerToApprove, Path: "/penggabungan"}, For: head}}, nil
}
