package tasklist

import (
	"cmp"
	"iter"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/todo"
)

// addressee is one who can be waited for: a person, or a role, perhaps in a unit.
type addressee struct {
	user domain.UserID
	role domain.Role
	unit string
}

// An audience holds the entries that wait, or may come to wait, for the same addressees.
type audience struct {
	whom    []addressee // sorted
	entries []*kept     // in no order; each knows its seat
}

// audiences finds entries by their addressees. An entry stands in it once, however many it has.
type audiences struct {
	byAll map[string]*audience
	byOne map[addressee]map[*audience]struct{}
}

func newAudiences() audiences {
	return audiences{map[string]*audience{}, map[addressee]map[*audience]struct{}{}}
}

func keyOf(whom []addressee) string {
	parts := make([]string, 0, 3*len(whom))
	for _, a := range whom {
		parts = append(parts, string(a.user), string(a.role), a.unit)
	}
	return strings.Join(parts, "\x00")
}

func (s audiences) add(k *kept) {
	whom := k.addressees()
	key := keyOf(whom)
	a := s.byAll[key]
	if a == nil {
		a = &audience{whom: whom}
		s.byAll[key] = a
		for _, one := range whom {
			if s.byOne[one] == nil {
				s.byOne[one] = map[*audience]struct{}{}
			}
			s.byOne[one][a] = struct{}{}
		}
	}
	k.seat, a.entries = int32(len(a.entries)), append(a.entries, k) //nolint:gosec // memory ends long before
}

func (s audiences) remove(k *kept) {
	key := keyOf(k.addressees())
	a := s.byAll[key]
	last := len(a.entries) - 1
	a.entries[k.seat], a.entries[last].seat = a.entries[last], k.seat
	if a.entries = slices.Delete(a.entries, last, last+1); last > 0 {
		return
	}
	delete(s.byAll, key)
	for _, one := range a.whom {
		if delete(s.byOne[one], a); len(s.byOne[one]) == 0 {
			delete(s.byOne, one)
		}
	}
}

// of yields once each entry that has one of these addressees.
func (s audiences) of(asked ...addressee) iter.Seq[*kept] {
	return func(yield func(*kept) bool) {
		for i, one := range asked {
			for a := range s.byOne[one] {
				if slices.ContainsFunc(asked[:i], func(before addressee) bool { return slices.Contains(a.whom, before) }) {
					continue
				}
				for _, k := range a.entries {
					if !yield(k) {
						return
					}
				}
			}
		}
	}
}

func (s audiences) has(one addressee) bool { return len(s.byOne[one]) > 0 }

// addressees returns all for whom k waits, or may come to wait.
func (k *kept) addressees() (whom []addressee) {
	c, more := k.shared.Value(), k.more()
	users := more.rounds.keepers()
	assignTo := func(who todo.Assignees) {
		users = slices.Concat(users, who.Users)
		for _, r := range who.Roles {
			whom = append(whom, addressee{role: r, unit: k.unitFor(r)})
		}
	}
	for _, w := range k.tasks {
		assignTo(w.like.For)
	}
	for _, w := range more.news {
		assignTo(w.For)
	}
	if more.rounds != nil && more.rounds.expectsGiver {
		assignTo(todo.Assignees{Roles: []domain.Role{domain.Head}})
	}
	if more.watch != nil {
		assignTo(more.watch.who)
	}
	for _, u := range users {
		whom = append(whom, addressee{user: u})
	}
	if c.isCase && c.lead != "" {
		whom = append(whom, addressee{user: c.lead})
	}
	for _, d := range k.dues {
		if u := d.like.Value().For; u != "" {
			whom = append(whom, addressee{user: u})
		}
	}
	slices.SortFunc(whom, func(a, b addressee) int {
		return cmp.Or(cmp.Compare(a.user, b.user), cmp.Compare(a.role, b.role), cmp.Compare(a.unit, b.unit))
	})
	return slices.Compact(whom)
}

// unitFor narrows a role to the unit of the case: only a supervisor has one.
func (k *kept) unitFor(r domain.Role) string {
	if r != domain.Supervisor || k.id == "" {
		return ""
	}
	return "unit " + k.shared.Value().unit
}

// addresses reports whether who is one of those asked, the first of whom is the person.
func (k *kept) addresses(who todo.Assignees, asked []addressee) bool {
	return slices.Contains(who.Users, asked[0].user) || slices.ContainsFunc(who.Roles, func(r domain.Role) bool {
		return slices.Contains(asked, addressee{role: r, unit: k.unitFor(r)})
	})
}
