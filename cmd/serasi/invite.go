package main

import (
	"cmp"
	"context"
	"time"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

type inviteFlags struct {
	expires time.Duration
	out     string
	wait    bool
	login   login
}

func (a *app) inviteVerb() *cobra.Command {
	var flags inviteFlags
	cmd := &cobra.Command{
		Use:   "invite CODE",
		Short: a.t("Undang satu balai bergabung, atau kembali di server baru", "Invite one balai to join, or to return on a new server"),
		Args:  cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if flags.expires < time.Hour || flags.expires > 168*time.Hour || flags.expires%time.Hour != 0 {
				return usage("--expires", "%s", a.t("1h sampai 168h, jam penuh", "1h to 168h, whole hours"))
			}
			c, err := a.signedInOrAsk(cmd.Context(), flags.login)
			if err != nil {
				return err
			}
			if flags.wait {
				flags.out = cmp.Or(flags.out, args[0]+".undangan")
				return a.inviteAndWait(cmd.Context(), c, args[0], flags)
			}
			inv, err := a.invite(cmd.Context(), c, args[0], flags)
			if err != nil {
				return err
			}
			if a.output == "json" {
				return writeJSON(a.stdout, inv)
			}
			if flags.out == "" {
				_, err = a.stdout.Write([]byte(inv.Text + "\n"))
			}
			return err
		},
	}
	f := cmd.Flags()
	f.DurationVar(&flags.expires, "expires", 24*time.Hour, a.t("masa berlaku", "how long it is good"))
	f.StringVar(&flags.out, "out", "", a.t("tulis undangan ke berkas", "write the invitation to a file"))
	f.BoolVar(&flags.wait, "wait", false, a.t("lalu tunggu balai itu, tulis permintaan bagi para petugas, dan ambil jawaban mereka",
		"then wait for that balai, write the request for the officers, and take their answers"))
	a.loginFlags(cmd, &flags.login)
	return cmd
}

// invite makes an invitation, and says what the other balai does with it.
func (a *app) invite(ctx context.Context, c *client.Client, code string, flags inviteFlags) (client.Invitation, error) {
	a.nameField("body.code", "CODE")
	inv, err := c.Invite(ctx, client.InviteInput{Code: code, Hours: int(flags.expires.Hours())})
	if err != nil {
		return inv, err
	}
	text := "…"
	if flags.out != "" {
		if err := writeFile(flags.out, []byte(inv.Text+"\n"), 0o600); err != nil {
			return inv, usage("--out", "%s", reason(err))
		}
		text = "@" + flags.out
	}
	a.tell(a.t("Berlaku sampai %s, untuk %s saja, satu kali.", "Good until %s, for %s only, once."), when(inv.Expires), inv.Code)
	member, _ := findMember(ctx, c, code) // the invitation is shown only once, so advice must not fail it
	if member.Since.IsZero() {
		a.warnOfUnprovenAddress(ctx, c) // a returning member may be the very relay that is missing
		a.tell("%s serasi setup %s", a.t("Di balai itu:", "At that balai:"), text)
		return inv, nil
	}
	a.tell(a.t("%s sudah pernah menjadi anggota. Di server barunya, agar kasus-kasusnya kembali: serasi setup --restore %s",
		"%s has been a member. On its new server, to get its cases back: serasi setup --restore %s"), code, text)
	a.tell(a.t("Bila folder datanya masih utuh: serasi rejoin --invitation %s",
		"If its data folder is intact: serasi rejoin --invitation %s"), text)
	return inv, nil
}

// findMember returns the zero Member for a balai that the ledger does not know.
func findMember(ctx context.Context, c *client.Client, code string) (client.Member, error) {
	all, err := c.ListMembers(ctx)
	for _, member := range all.Items {
		if member.Code == code {
			return member, nil
		}
	}
	return client.Member{}, err
}
