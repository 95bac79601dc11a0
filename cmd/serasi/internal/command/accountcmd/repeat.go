package accountcmd

import (
	"context"
	"slices"
	"strings"

	"serasi/node/client"
)

// unlessAdded returns the refusal of a new account, unless that very account exists. A password is never compared or replaced.
func (a Commands) unlessAdded(ctx context.Context, c *client.Client, want client.NewUser, refusal error) error {
	all, _ := c.ListUsers(ctx) // without the list there is only the refusal to tell
	i := slices.IndexFunc(all.Items, func(u client.User) bool { return strings.EqualFold(u.Login, want.Login) })
	if i < 0 || !isAsWanted(all.Items[i], want) {
		return refusal
	}
	u := all.Items[i]
	a.TellDone(a.T("Akun %s sudah ada, dengan nama dan peran ini.",
		"The account %s exists already, with this name and these roles."), u.Login)
	if u.Unclaimed {
		a.Tell(a.T("Pemiliknya belum membuka tautannya. Untuk tautan baru: %s",
			"Its owner has not opened their link yet. For a new one: %s"),
			a.CommandLine("user", "link", u.Login))
	}
	return a.showUser(u)
}

func isAsWanted(u client.User, want client.NewUser) bool {
	sameRoles := slices.Equal(slices.Sorted(slices.Values(u.Roles)), slices.Sorted(slices.Values(want.Roles)))
	samePerson := u.Name == want.Name && u.Unit == want.Unit
	lacksPassword := u.Unclaimed && want.Password != ""
	isUsable := !u.Disabled && !lacksPassword
	return sameRoles && samePerson && isUsable
}
