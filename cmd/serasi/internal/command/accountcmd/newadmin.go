package accountcmd

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
)

func (a Commands) NewAdminCommand() *cobra.Command {
	var name string
	cmd := &cobra.Command{
		Use: "new-admin LOGIN", Args: cobra.ExactArgs(1),
		Short: a.T("Admin IT tidak dapat masuk: root dan kepala balai bersama-sama membuat yang baru",
			"The IT admin is locked out: root and the head make a new one together"),
		Long: a.T("LOGIN adalah akun admin IT yang terkunci, atau akun baru dengan --name. Semua pegawai diberi tahu.",
			"LOGIN is the locked-out IT admin's account, or a new one with --name. All staff are told."),
		RunE: a.AsGuest(func(ctx context.Context, c *client.Client, args []string) error {
			token, err := files.ReadRegular(a.Path("status.token"))
			if a.URL != "" || err != nil {
				return exit.Usagef("--dir", "%s", a.T("jalankan sebagai root di server itu sendiri", "run this as root on the server itself"))
			}
			a.NameField("body.login", "LOGIN")
			request, err := c.AskNewAdmin(ctx, client.AskNewAdminInput{Token: string(files.FirstLine(token)), Login: args[0], Name: name})
			if err != nil {
				return err
			}
			return a.showAdminRequest(request)
		}),
	}
	cmd.Flags().StringVar(&name, "name", "", a.T("nama lengkap, untuk akun baru", "full name, for a new account"))
	return cmd
}

func (a Commands) showAdminRequest(request client.AdminRequest) error {
	switch {
	case a.Output == "json":
		return terminal.WriteJSON(a.Stdout, request)
	case !request.Waits:
		return a.ShowLink(request.Link)
	case !request.Alone.IsZero():
		a.Tell(a.T("Tidak ada kepala balai yang dapat mengonfirmasi. Semua pegawai sudah diberi tahu. Ulangi dalam empat hari sesudah %s.",
			"No head could confirm this. All staff have been told. Repeat it within four days after %s."), a.Time(request.Alone))
		return nil
	}
	a.Tell("%s", a.T("Semua pegawai sudah diberi tahu. Kepala balai mengonfirmasi di perambannya sendiri, di halaman Konfirmasi.",
		"All staff have been told. The head confirms in their own browser, on the page Confirmations."))
	a.Tell("%s", a.T("Dalam sehari sesudahnya, admin IT membuka tautan ini dan mengetik kode dari kepala balai:",
		"Within a day after that, the IT admin opens this link and types the code from the head:"))
	_, err := fmt.Fprintln(a.Stdout, request.Link.Address)
	return err
}
