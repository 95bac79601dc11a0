package main

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a *app) newAdminVerb() *cobra.Command {
	var name string
	cmd := &cobra.Command{
		Use: "new-admin LOGIN", Args: cobra.ExactArgs(1),
		Short: a.t("Admin IT tidak dapat masuk: root dan kepala balai bersama-sama membuat yang baru",
			"The IT admin is locked out: root and the head make a new one together"),
		Long: a.t("LOGIN adalah akun admin IT yang terkunci, atau akun baru dengan --name. Semua pegawai diberi tahu.",
			"LOGIN is the locked-out IT admin's account, or a new one with --name. All staff are told."),
		RunE: a.asGuest(func(ctx context.Context, c *client.Client, args []string) error {
			token, err := readPlain(a.file("status.token"))
			if a.url != "" || err != nil {
				return usage("--dir", "%s", a.t("jalankan sebagai root di server itu sendiri", "run this as root on the server itself"))
			}
			a.nameField("body.login", "LOGIN")
			request, err := c.AskNewAdmin(ctx, client.AskNewAdminInput{Token: string(firstLine(token)), Login: args[0], Name: name})
			if err != nil {
				return err
			}
			return a.showAdminRequest(request)
		}),
	}
	cmd.Flags().StringVar(&name, "name", "", a.t("nama lengkap, untuk akun baru", "full name, for a new account"))
	return cmd
}

func (a *app) showAdminRequest(request client.AdminRequest) error {
	switch {
	case a.output == "json":
		return writeJSON(a.stdout, request)
	case !request.Waits:
		return a.showLink(request.Link)
	case !request.Alone.IsZero():
		a.tell(a.t("Tidak ada kepala balai yang dapat mengonfirmasi. Semua pegawai sudah diberi tahu. Ulangi dalam empat hari sesudah %s.",
			"No head could confirm this. All staff have been told. Repeat it within four days after %s."), when(request.Alone))
		return nil
	}
	a.tell("%s", a.t("Semua pegawai sudah diberi tahu. Kepala balai mengonfirmasi di perambannya sendiri, di halaman Konfirmasi.",
		"All staff have been told. The head confirms in their own browser, on the page Confirmations."))
	a.tell("%s", a.t("Dalam sehari sesudahnya, admin IT membuka tautan ini dan mengetik kode dari kepala balai:",
		"Within a day after that, the IT admin opens this link and types the code from the head:"))
	_, err := fmt.Fprintln(a.stdout, request.Link.Address)
	return err
}
