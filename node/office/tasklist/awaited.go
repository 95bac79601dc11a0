package tasklist

import (
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/todo"
)

// Awaited returns the names of those who have a thing on their page of the day because of their role,
// for a page that shows the thing and wants to say who is waited for. waiting is false if no task of
// this kind leads to that page; without names it waits, and nobody is there to do it.
func (x *Index) Awaited(ctx context.Context, kind, page string) (names []string, waiting bool, err error) {
	if err := x.Refresh(ctx); err != nil {
		return nil, false, err
	}
	t, w, staff := x.taskAt(kind, page)
	if t == nil {
		return nil, false, nil
	}
	for id, a := range staff {
		by := domain.Actor{User: id, Roles: a.Roles, Unit: a.Unit}
		if !a.Disabled && a.SignsIn && id != w.For.Not && t.addresses(w.For, addresseesOf(by)) {
			names = append(names, a.Name)
		}
	}
	slices.Sort(names)
	return names, true, nil
}

func (x *Index) taskAt(kind, page string) (*kept, todo.Task, todo.Staff) {
	now := x.cfg.Clock()
	leadsThere := func(w todo.Task) bool {
		return w.IsShownAt(now) && w.Kind == kind && (w.Path == page || w.Path == "" && "/rujukan/"+string(w.Handoff) == page)
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	for _, a := range x.whom.byAll {
		if !slices.ContainsFunc(a.whom, func(one addressee) bool { return one.role != "" }) {
			continue
		}
		for _, k := range a.entries {
			if !k.hasTask(kind) {
				continue
			}
			if w, found := domain.First(k.allTasks(), leadsThere); found {
				return k, w, x.staff
			}
		}
	}
	return nil, todo.Task{}, nil
}
