package domain

import (
	"fmt"
	"slices"
	"time"

	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/namehistory"
)

// A User is an account, as others may see it.
type User struct {
	ID           UserID    `json:"id"`
	Login        string    `json:"login"` // lower case
	Name         string    `json:"name"`  // for letters and the screen
	Roles        []Role    `json:"roles"`
	Unit         string    `json:"unit,omitempty"`
	Disabled     bool      `json:"disabled,omitempty"`
	SecondFactor bool      `json:"secondFactor" doc:"A code is asked for at sign-in"`
	Unclaimed    bool      `json:"unclaimed,omitempty" doc:"Its owner has yet to set it up, behind a link"`
	Outgoing     bool      `json:"outgoing,omitempty" doc:"A head whose account is disabled when another head signs in"`
	Created      time.Time `json:"created"`
	Version      uint64    `json:"version" doc:"Grows by one with each change"`

	FormerNames namehistory.FormerNames `json:"formerNames,omitempty" doc:"Oldest first. An entry belongs to the name that the account had then"`
}

var UsersTable = stored.ReadOnly[User]{Name: table.Users}

// NameAt names the author of an entry that was written at a time. An office may pass an account on to a successor,
// so today's name can be that of another person.
func (u User) NameAt(written time.Time) string { return u.FormerNames.At(written, u.Name) }

// A Colleague is what everybody at a balai may know of an account: whom to ask,
// and whom to choose as the lead of a case.
type Colleague struct {
	ID    UserID `json:"id"`
	Name  string `json:"name"`
	Roles []Role `json:"roles"`
	Unit  string `json:"unit,omitempty"`

	FormerNames namehistory.FormerNames `json:"formerNames,omitempty" doc:"Oldest first. An entry belongs to the name that the account had then"`
}

// MayWork reads the account of somebody who is to get work, inside the transaction that gives it.
// The faults say why they cannot have it: whoever has left gets no work, and only a social worker
// or supervisor leads a case. An id that is no account here gives no fault.
func MayWork(tx Tx, field string, id UserID, leads bool) (u User, f []FieldError, err error) {
	if id == "" {
		return u, nil, nil
	}
	found, err := UsersTable.Get(tx, NodeOwner, id, &u)
	switch {
	case err != nil:
		return u, nil, fmt.Errorf("read the account of somebody who is to get work: %w", err)
	case !found:
	case u.Disabled:
		f = []FieldError{{Field: field, Words: "has left: choose somebody who works here"}}
	case leads && !slices.ContainsFunc(u.Roles, func(r Role) bool { return r == Worker || r == Supervisor }):
		f = []FieldError{{Field: field, Words: "cannot work with cases: choose a social worker or a supervisor"}}
	}
	return u, f, nil
}
