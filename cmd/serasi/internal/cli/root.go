package cli

import (
	"context"
	"net/http"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/node/client"
)

// RootClient acts as root at the server, by a token that the node leaves in its data folder. The node takes that token
// only for the work of setting up and upgrading, and for nothing about cases or accounts.
func (a *App) RootClient() (*client.Client, error) {
	c, err := a.GuestClient()
	if err != nil {
		return nil, err
	}
	token, err := files.ReadRegular(a.Path("machine.token"))
	if err != nil {
		return nil, &exit.Error{Code: exit.NotAllowed, Message: exit.Reason(err), Hint: a.SudoLine(), Cause: err}
	}
	c.Token, a.caller = string(files.FirstLine(token)), nil
	return c, nil
}

// ActsAsRoot reports whether a command runs at the server, names no token, and finds nobody signed in.
func (a *App) ActsAsRoot(ctx context.Context) bool {
	if a.URL != "" || a.NamesToken() {
		return false
	}
	if _, err := a.RootClient(); err != nil {
		return false
	}
	user, err := a.UserClient()
	if err != nil {
		return true
	}
	_, err = user.Me(ctx)
	return client.IsStatus(err, http.StatusUnauthorized)
}

// UserOrRootClient prefers whoever is signed in, so that the audit trail names a person.
func (a *App) UserOrRootClient(ctx context.Context) (*client.Client, error) {
	if a.ActsAsRoot(ctx) {
		return a.RootClient()
	}
	return a.UserClient()
}

// AsUserOrRoot runs do with the UserOrRootClient.
func (a *App) AsUserOrRoot(do Action[[]string]) RunFunc {
	return func(cmd *cobra.Command, args []string) error {
		connect := func() (*client.Client, error) { return a.UserOrRootClient(cmd.Context()) }
		return connected(connect, do)(cmd, args)
	}
}
