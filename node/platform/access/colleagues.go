package access

import (
	"cmp"
	"context"
	"slices"
	"time"

	"serasi/node/domain"
)

// Colleagues returns the accounts in use, by name: whom to ask, and whom to
// choose for a case. Everybody who works here may know.
func (a *Accounts) Colleagues(_ context.Context, by domain.Actor) (list []domain.Colleague, err error) {
	err = a.view(by, a.right(domain.ReadStatus), func(tx domain.Tx) error {
		kept, err := a.colleagues.Select(tx, accountsTable.ReadOnly, colleagueOf, func(c *domain.Colleague) bool { return c != nil })
		slices.SortFunc(kept, func(x, y *domain.Colleague) int {
			return cmp.Or(cmp.Compare(x.Name, y.Name), cmp.Compare(x.ID, y.ID))
		})
		list = slices.Grow(list, len(kept))
		for _, c := range kept {
			one := *c
			one.Roles, one.FormerNames = slices.Clone(c.Roles), slices.Clone(c.FormerNames)
			list = append(list, one)
		}
		return err
	})
	return list, err
}

// colleagueOf is nil for an account that is closed.
func colleagueOf(row account) *domain.Colleague {
	if row.Disabled {
		return nil
	}
	return &domain.Colleague{ID: row.ID, Name: row.Name, Roles: row.Roles, Unit: row.Unit, FormerNames: row.FormerNames}
}

// Authors tells who wrote an entry. It knows all accounts, also the closed ones.
type Authors struct {
	byID map[domain.UserID]*domain.User
}

// NameAt returns what an account was called when it wrote an entry, or "" if it is no account of this balai.
func (a Authors) NameAt(id domain.UserID, written time.Time) string {
	if u := a.byID[id]; u != nil {
		return u.NameAt(written)
	}
	return ""
}

// Authors returns the names of all who have written here. Everybody who works here may know.
func (a *Accounts) Authors(_ context.Context, by domain.Actor) (Authors, error) {
	authors := Authors{byID: map[domain.UserID]*domain.User{}}
	err := a.view(by, a.right(domain.ReadStatus), func(tx domain.Tx) error {
		whole := func(u domain.User) *domain.User { return &u }
		all, err := a.authors.Select(tx, domain.UsersTable, whole, func(*domain.User) bool { return true })
		for _, u := range all {
			authors.byID[u.ID] = u
		}
		return err
	})
	return authors, err
}

// Self returns the account of by.
func (a *Accounts) Self(_ context.Context, by domain.Actor) (u domain.User, err error) {
	if by.User == "" {
		return u, domain.Unknown.Because("sign in first")
	}
	row, err := a.account(by.User)
	return row.User, err
}

// A StaffMember is an account as the node's own work needs it.
type StaffMember struct {
	domain.User
	SignsIn bool      // has a password
	Left    time.Time // when it was closed or got other roles
}

// StaffOf reads all accounts.
func StaffOf(tx domain.Tx) (staff []StaffMember, err error) {
	all, err := accountsTable.Rows(tx, domain.NodeOwner)
	for _, a := range all {
		staff = append(staff, StaffMember{a.User, a.Password != "", a.Left})
	}
	return staff, err
}
