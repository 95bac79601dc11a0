package batch

import (
	"cmp"
	"context"
	"slices"

	"serasi/node/domain"
)

// Select returns the ids that a selection stands for, each once. The error is Invalid if there are none, or too many.
func (s *Service) Select(ctx context.Context, by domain.Actor, in Selection) (ids []domain.CaseID, err error) {
	var f domain.Checker
	switch {
	case in.Filter == nil && in.From == "":
		ids = slices.Clone(in.Cases)
	case len(in.Cases) > 0 || in.Filter != nil && in.From != "":
		f.Addf("cases", "give only one of cases, filter and from")
		err = domain.JoinFieldErrors(f...)
	case in.Filter != nil:
		ids, err = s.cfg.Matches(ctx, by, *in.Filter, MaxCases)
	default:
		ids, err = s.casesOf(ctx, by, in.From)
	}
	if err != nil {
		return nil, err
	}
	seen := map[domain.CaseID]bool{}
	ids = slices.DeleteFunc(ids, func(id domain.CaseID) bool {
		repeated := seen[id]
		seen[id] = true
		return repeated
	})
	switch {
	case len(ids) == 0:
		f.Addf("cases", "select at least one case")
	case len(ids) > MaxCases:
		f.Addf("cases", "select at most %d cases; narrow the list with a filter", MaxCases)
	case slices.ContainsFunc(ids, func(id domain.CaseID) bool { return !domain.IsID(string(id)) }):
		f.Addf("cases", "is not an id")
	}
	return ids, domain.JoinFieldErrors(f...)
}

func (s *Service) casesOf(ctx context.Context, by domain.Actor, id string) (ids []domain.CaseID, err error) {
	err = s.read(ctx, by, ofBatch, id, func(_ *domain.GuardedTx, _ header, items []item) error {
		for _, it := range items {
			ids = append(ids, it.Case)
		}
		return nil
	})
	return ids, err
}

// A candidate is an item while the preview is made.
type candidate struct {
	item
	person domain.PersonID
	isOpen bool
}

// Preview freezes a selection, and says who would be left out and why. It changes no case.
func (s *Service) Preview(ctx context.Context, by domain.Actor, in NewBatch) (Batch, error) {
	if PermissionOf(in.Action) == "" {
		return Batch{}, domain.JoinFieldErrors(domain.FieldError{Field: "action", Words: "is not in the list"})
	}
	ids, selectionErr := s.Select(ctx, by, in.Selection)
	h := header{
		ID: s.cfg.NewID(), Action: in.Action, State: Previewed, Created: s.cfg.Clock(),
		Selected: len(ids), User: by.User, Input: &in.BatchInput,
	}
	var list []*candidate
	err := s.cfg.Read(ctx, by, domain.Find, ofBatch, func(r *domain.GuardedTx) (err error) {
		if err := cmp.Or(mayEver(r, by, in.Action), selectionErr, in.check(r, s.cfg.Today())); err != nil {
			return err
		}
		list, err = s.candidates(r, by, h, ids)
		return err
	})
	if err != nil {
		return Batch{}, err
	}
	if err := s.tryAll(ctx, by, h, list); err != nil {
		return Batch{}, err
	}
	err = s.cfg.Write(ctx, by, domain.Find, ofBatch, func(r *domain.GuardedTx) error { return savePreview(r, h, list, in.From) })
	if err != nil {
		return Batch{}, err
	}
	return s.Get(ctx, by, h.ID, "", 0)
}

// candidates checks permissions without trying the action, so that "select all" does not fill the audit trail with denials.
// It drops a hidden case like one that does not exist.
func (s *Service) candidates(r *domain.GuardedTx, by domain.Actor, h header, ids []domain.CaseID) (list []*candidate, _ error) {
	op := operations[h.Action]
	for _, id := range ids {
		c, found, err := r.Listed(domain.Find, id)
		if err != nil {
			return nil, err
		}
		if !found {
			continue
		}
		it := item{Batch: h.ID, Position: len(list), Case: id, Outcome: Ready, Version: c.Version}
		if h.Action == Assign {
			it.Before = assignment{Lead: c.Lead, Unit: c.Unit}
			it.After = assignment{Lead: h.Input.Workers[0], Unit: c.Unit} // for the dry run; shareOut decides
		}
		err = r.May(PermissionOf(h.Action), &c)
		if err == nil && op.do == nil {
			err = op.check(step{s, it, by, h.Input}, r, c)
		}
		if isRefusal(err) {
			it.refuse(err)
		} else if err != nil {
			return nil, err
		}
		earlier, err := h.earlierAid(r, c)
		if err != nil {
			return nil, err
		}
		it.GotBefore = len(earlier) > 0
		list = append(list, &candidate{it, c.Person, c.State != domain.Closed})
	}
	return list, nil
}

func readyOf(list []*candidate) []*candidate {
	return slices.DeleteFunc(slices.Clone(list), func(c *candidate) bool { return c.Outcome != Ready })
}

func (s *Service) tryAll(ctx context.Context, by domain.Actor, h header, list []*candidate) error {
	op := operations[h.Action]
	if op.do == nil {
		return nil
	}
	if op.perPerson {
		keepOneCasePerPerson(readyOf(list))
	}
	for _, c := range readyOf(list) {
		err := step{s, c.item, by, h.Input}.dryRun(ctx, h.Action)
		if isRefusal(err) {
			c.refuse(err)
		} else if err != nil {
			return err
		}
	}
	switch h.Action {
	case Assign:
		return s.cfg.ViewImpersonal(func(tx domain.Tx) error { return shareOut(tx, readyOf(list), h.Input.Workers) })
	case Enrol:
		return s.fitIntoCourse(ctx, by, h, readyOf(list))
	}
	return nil
}

// keepOneCasePerPerson prefers an open case to a closed one.
func keepOneCasePerPerson(list []*candidate) {
	chosen := map[domain.PersonID]*candidate{}
	for _, c := range list {
		if other := chosen[c.person]; other == nil || c.isOpen && !other.isOpen {
			chosen[c.person] = c
		}
	}
	for _, c := range list {
		if chosen[c.person] != c {
			c.refuse(domain.Conflict.Because("another case of the same person is selected too"))
		}
	}
}

// fitIntoCourse is needed because each dry run finds the same places free.
func (s *Service) fitIntoCourse(ctx context.Context, by domain.Actor, h header, list []*candidate) error {
	course, err := s.cfg.Courses.Course(ctx, by, h.Input.Course)
	for _, c := range list[min(course.Free, len(list)):] {
		c.refuse(domain.Conflict.Because("this course has no free place"))
	}
	return err
}

func savePreview(r *domain.GuardedTx, h header, list []*candidate, replaces string) error {
	for _, c := range list {
		_, found, err := r.Listed(domain.Find, c.Case) // it may have been erased meanwhile
		if found {
			err = c.save(r)
		}
		if err != nil {
			return err
		}
	}
	if replaces == "" {
		return h.save(r)
	}
	earlier, err := loadHeader(r, h.User, replaces)
	if err != nil {
		return err
	}
	if earlier.State == Previewed {
		err = earlier.delete(r)
		if err != nil {
			return err
		}
	}
	return h.save(r)
}
