package access

import (
	"context"
	"slices"

	"serasi/node/casework"
)

// Watching says of which balai somebody is told when they fall gravely ill, and when they are well again.
type Watching struct {
	All   bool                 `json:"all" doc:"Every balai, also one that joins later"`
	Balai []casework.BalaiCode `json:"balai,omitempty" maxItems:"500" doc:"If not all: these. With none, no such message comes"`
}

// Has reports whether a balai is watched.
func (w Watching) Has(code casework.BalaiCode) bool { return w.All || slices.Contains(w.Balai, code) }

// watching is the choice of an account. Until there is one, a watcher watches all and an admin IT the balai here.
func (a account) watching(here casework.BalaiCode) Watching {
	switch {
	case !slices.ContainsFunc(a.Roles, func(r casework.Role) bool { return allow(r, Watch).may }):
		return Watching{}
	case a.Watches != nil:
		return *a.Watches
	case slices.Contains(a.Roles, Watcher):
		return Watching{All: true}
	}
	return Watching{Balai: []casework.BalaiCode{here}}
}

// Watching returns whom user watches, at the balai here. It is for the node itself, which asks for the right.
func (a *Accounts) Watching(user casework.UserID, here casework.BalaiCode) (Watching, error) {
	row, err := a.account(user)
	return row.watching(here), err
}

// SetWatching replaces whom by watches. It needs step-up: whoever finds an open browser must not silence the messages.
func (a *Accounts) SetWatching(ctx context.Context, by casework.Actor, w Watching) error {
	return a.write(ctx, by, steppedUp, "choose whom to watch", func(r *casework.Reader) error {
		row, err := getAccount(r, by.User)
		if err != nil {
			return err
		}
		row.Watches = &w
		return putAccount(r, row)
	})
}
