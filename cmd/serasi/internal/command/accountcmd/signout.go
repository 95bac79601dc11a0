package accountcmd

import (
	"context"
	"errors"
	"io/fs"
	"net/http"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a Commands) SignOutCommand() *cobra.Command {
	return &cobra.Command{
		Use: "sign-out", Aliases: []string{"keluar"}, SuggestFor: []string{"logout"}, Args: cobra.NoArgs,
		Short: a.T("Keluar: cabut token yang disimpan, lalu hapus", "Sign out: revoke the saved token, and delete it"),
		RunE:  func(cmd *cobra.Command, _ []string) error { return a.signOut(cmd.Context()) },
	}
}

// signOut deletes the saved token even if the node cannot revoke it. A token that was named is only revoked.
func (a Commands) signOut(ctx context.Context) error {
	token, err := a.Token()
	if errors.Is(err, fs.ErrNotExist) {
		a.Tell("%s", a.T("Tidak ada yang sedang masuk.", "Nobody is signed in."))
		return nil
	}
	if err == nil && !a.NamesToken() {
		err = a.RemoveToken()
	}
	if err != nil {
		return err
	}
	err = a.revoke(ctx, token)
	if err != nil && !client.IsStatus(err, http.StatusUnauthorized) {
		if !a.NamesToken() {
			a.Tell("%s", a.T("Token sudah dihapus di sini, tetapi belum dicabut: salinannya masih berlaku, paling lama sehari.",
				"The token is deleted here, but not revoked: a copy of it still works, for a day at most."))
		}
		return err
	}
	a.Tell("%s", a.T("Sudah keluar.", "Signed out."))
	return nil
}

func (a Commands) revoke(ctx context.Context, token string) error {
	c, err := a.GuestClient()
	if err != nil {
		return err
	}
	c.Token = token
	me, err := c.Me(ctx)
	if err != nil {
		return err
	}
	return c.RevokeToken(ctx, me.Token)
}
