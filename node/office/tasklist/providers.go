package tasklist

import (
	"iter"
	"maps"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/todo"
)

// Use adds the tasks of features. Call it before anybody asks the index.
func (x *Index) Use(providers ...todo.Provider) {
	for _, p := range providers {
		x.providers = append(x.providers, p)
		for _, s := range p.Sources {
			x.sources[s.Table] = append(x.sources[s.Table], s)
			if s.Has(todo.UnderCases) && !slices.Contains(x.underCases, s.Table) {
				x.underCases = append(x.underCases, s.Table)
			}
		}
		for name, kind := range p.Kinds {
			x.traits[name] = &kind
		}
	}
	x.follower.Rows = slices.Collect(maps.Keys(x.sources))
	x.Stale()
}

// sourcesOf yields the sources that cover a row.
func (x *Index) sourcesOf(at row) iter.Seq[todo.Source] {
	return func(yield func(todo.Source) bool) {
		for _, s := range x.sources[at.table] {
			isOfOwner := at.owner == domain.NodeOwner || s.Has(todo.UnderCases)
			if isOfOwner && s.Covers(at.id) && !yield(s) {
				return
			}
		}
	}
}

func (x *Index) hasSource(at row) bool {
	for range x.sourcesOf(at) {
		return true
	}
	return false
}

// ofRow asks the sources of a row, which may be gone. It returns nil if nothing waits because of it.
func (r *reader) ofRow(at row) (*entry, error) {
	in := &todo.Reader{Tx: r.tx, Staff: r.staff, Balai: r.cfg.Balai, Zone: r.cfg.Zone, Clock: r.cfg.Clock, Owner: at.owner, ID: at.id}
	var tasks []todo.Task
	for source := range r.sourcesOf(at) {
		list, err := source.Read(in)
		if err != nil {
			return nil, err
		}
		if in.Case.Died != "" && !source.Has(todo.OutlivesDeath) {
			list, in.News = nil, nil
		}
		tasks = append(tasks, list...)
	}
	if len(tasks)+len(in.News) == 0 {
		return nil, nil
	}
	for i := range tasks {
		tasks[i].Traits = r.traits[tasks[i].Kind]
	}
	t := &entry{on: subjectOf(in.Case), tasks: tasks, news: in.News}
	t.on.confidentiality = in.Groups
	return t, nil
}

// isOf reports whether p has declared the kind of f.
func (f *candidate) isOf(p todo.Provider) bool {
	if f.Traits == nil {
		return false
	}
	_, isDeclared := p.Kinds[f.Kind]
	return isDeclared
}

// foldByProviders lets each provider fold its tasks. Those of a case stay, because the access check has yet to see them.
func (x *Index) foldByProviders(list []candidate) []candidate {
	for _, p := range x.providers {
		if p.Fold == nil {
			continue
		}
		folds := func(f candidate) bool { return f.on.id == "" && f.isOf(p) && f.Traits.Folds }
		var tasks []todo.Task
		for _, f := range list {
			if folds(f) {
				tasks = append(tasks, f.Task)
			}
		}
		if one, isFolded := p.Fold(tasks); isFolded {
			one.Traits = x.traits[one.Kind]
			list = append(slices.DeleteFunc(list, folds), candidate{Task: one})
		}
	}
	return list
}

// filterByProviders applies the Filter of each provider to its tasks.
func (x *Index) filterByProviders(tx domain.Tx, by domain.Actor, list []candidate) ([]candidate, error) {
	for _, p := range x.providers {
		if p.Filter == nil || !slices.ContainsFunc(list, func(f candidate) bool { return f.isOf(p) }) {
			continue
		}
		filter, err := p.Filter(tx, x.cfg.Authorizer, by)
		if err != nil {
			return nil, err
		}
		if list, err = x.filtered(list, p, filter); err != nil {
			return nil, err
		}
	}
	return list, nil
}

func (x *Index) filtered(list []candidate, p todo.Provider, filter todo.Filter) ([]candidate, error) {
	out := list[:0]
	for i := range list {
		f := &list[i]
		if f.isOf(p) {
			isShown, err := filter(&f.Task, f.on.id, f.on.lead)
			if err != nil {
				return nil, err
			}
			if !isShown {
				continue
			}
			f.Traits = x.traits[f.Kind]
		}
		out = append(out, *f)
	}
	return out, nil
}
