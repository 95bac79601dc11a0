package caselist

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/input/spelling"
)

// The limits of saved lists.
const (
	MaxName  = 60
	maxSaved = 20 // for each account, and for the balai
)

// Who may change saved lists.
const (
	SaveOwn    = domain.Register
	SaveShared = domain.WriteReport
)

// A SavedList is a query with a name. It holds no cases: everybody gets the matches that they may see today.
type SavedList struct {
	ID     string `json:"id,omitempty" readOnly:"true"`
	Name   string `json:"name" doc:"Saving under a name that exists replaces that list. It must name no person"`
	Filter string `json:"filter"`
	Shared bool   `json:"shared,omitempty" doc:"For the whole balai; needs a supervisor or the head"`
}

var savedListsTable = stored.Table[SavedList]{Name: table.SavedLists}

func (l SavedList) rowID(user domain.UserID) string {
	if l.Shared {
		return "shared " + l.ID
	}
	return string(user) + " " + l.ID
}

func (l SavedList) permission() domain.Action {
	if l.Shared {
		return SaveShared
	}
	return SaveOwn
}

func readSaved(tx domain.Tx, user domain.UserID, shared bool) ([]SavedList, error) {
	lists, err := savedListsTable.WithPrefix(tx, domain.NodeOwner, SavedList{Shared: shared}.rowID(user))
	slices.SortFunc(lists, func(a, b SavedList) int { return spelling.CompareLabels(foldText(a.Name), foldText(b.Name)) })
	return lists, err
}

// Saved returns the user's own lists, then those of the balai.
func (s *Service) Saved(ctx context.Context, by domain.Actor) (lists []SavedList, err error) {
	err = s.cfg.Authorize(ctx, by, domain.Find, "saved lists", func(tx domain.Tx) error {
		own, ownErr := readSaved(tx, by.User, false)
		shared, sharedErr := readSaved(tx, by.User, true)
		lists = slices.Concat(own, shared)
		return cmp.Or(ownErr, sharedErr)
	})
	return stored.ZeroOnError(lists, err)
}

// Save stores a list. The error is Forbidden or Invalid.
func (s *Service) Save(ctx context.Context, by domain.Actor, list SavedList) (SavedList, error) {
	list.Name = strings.TrimSpace(list.Name)
	err := s.cfg.Write(ctx, by, list.permission(), "saved list", func(r *domain.GuardedTx) (err error) {
		var faults domain.Checker
		faults.Need("name", list.Name, MaxName)
		if err := domain.JoinFieldErrors(faults...); err != nil {
			return err
		}
		req := request{by: by, today: dayOf(s.cfg.Now()), catalogue: &catalogue{tx: r}}
		if list.Filter, err = req.normalize(list.Filter); err != nil {
			return err
		}
		others, err := readSaved(r, by.User, list.Shared)
		if err != nil {
			return err
		}
		earlier, replaces := domain.First(others, func(l SavedList) bool { return foldText(l.Name) == foldText(list.Name) })
		if !replaces && len(others) >= maxSaved {
			return domain.Invalid.Because("there are already %d saved lists: delete one first", maxSaved)
		}
		list.ID = cmp.Or(earlier.ID, s.cfg.NewID())
		return savedListsTable.Put(r, domain.NodeOwner, list.rowID(by.User), list)
	})
	return stored.ZeroOnError(list, err)
}

// normalize checks a query, and replaces typed text by its code. Relative periods stay relative.
func (req *request) normalize(filter string) (string, error) {
	q, err := Parse(filter)
	if err != nil {
		return "", err
	}
	for i, given := range q.Conditions {
		a, err := req.attribute(given.Attribute)
		if err != nil {
			return "", err
		}
		c, err := req.parseCondition(a, given.Values...)
		if err != nil {
			return "", err
		}
		q.Conditions[i].Values = c.given
	}
	shown := slices.Clone(q.Columns)
	if order := strings.TrimPrefix(q.Sort, "-"); order != "" && order != ByName {
		shown = append(shown, order)
	}
	_, shownErr := req.attributes(shown)
	_, _, layoutErr := req.layout(q)
	_, lengthErr := Parse(q.String()) // a code can be longer than its text
	return q.String(), cmp.Or(shownErr, layoutErr, lengthErr)
}

// Delete removes a saved list. The error is NotFound or Forbidden.
func (s *Service) Delete(ctx context.Context, by domain.Actor, id string) error {
	lists, err := s.Saved(ctx, by)
	if err != nil {
		return err
	}
	list, found := domain.First(lists, func(l SavedList) bool { return l.ID == id })
	return s.cfg.Write(ctx, by, list.permission(), "saved list", func(r *domain.GuardedTx) error {
		if !found {
			return domain.NotFound.Because("there is no such saved list")
		}
		return r.Delete(table.SavedLists, domain.NodeOwner, list.rowID(by.User))
	})
}
