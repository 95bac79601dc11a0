package access

import (
	"cmp"
	"context"
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/table"
)

// Colleagues returns the accounts in use, by name: whom to ask, and whom to
// choose for a case. Everybody who works here may know.
func (a *Accounts) Colleagues(_ context.Context, by casework.Actor) (list []casework.Colleague, err error) {
	err = a.view(by, a.right(casework.ReadStatus), func(tx casework.Tx) error {
		return eachAccount(tx, func(row account) bool {
			if !row.Disabled {
				list = append(list, casework.Colleague{ID: row.ID, Name: row.Name, Roles: row.Roles, Unit: row.Unit})
			}
			return true
		})
	})
	slices.SortFunc(list, func(x, y casework.Colleague) int {
		return cmp.Or(cmp.Compare(x.Name, y.Name), cmp.Compare(x.ID, y.ID))
	})
	return list, err
}

// Self returns the account of by.
func (a *Accounts) Self(_ context.Context, by casework.Actor) (u casework.User, err error) {
	if by.User == "" {
		return u, casework.Unknown.Because("sign in first")
	}
	row, err := a.account(by.User)
	return row.User, err
}

// A StaffMember is an account as the node's own work needs it.
type StaffMember struct {
	casework.User
	SignsIn bool      // has a password
	Left    time.Time // when it was closed or got other roles
}

// StaffOf reads all accounts.
func StaffOf(tx casework.Tx) (staff []StaffMember, err error) {
	all, err := casework.RowsOf[account](tx, table.Users, casework.NodeOwner)
	for _, a := range all {
		staff = append(staff, StaffMember{a.User, a.Password != "", a.Left})
	}
	return staff, err
}
