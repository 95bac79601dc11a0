package federationcmd

import (
	"cmp"
	"context"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
	"serasi/node/cluster/health"
)

type inviteFlags struct {
	expires  time.Duration
	out      string
	wait     bool
	withdraw bool
	ifNew    bool
	login    cli.Login
}

func (a Commands) InviteCommand() *cobra.Command {
	var flags inviteFlags
	cmd := &cobra.Command{
		Use:   "invite CODE",
		Short: a.T("Undang satu balai bergabung, atau kembali di server baru", "Invite one balai to join, or to return on a new server"),
		Args:  cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if flags.expires < time.Hour || flags.expires > 24*time.Hour || flags.expires%time.Hour != 0 {
				return exit.Usagef("--expires", "%s", a.T("1h sampai 24h, jam penuh", "1h to 24h, whole hours"))
			}
			if flags.withdraw && flags.wait {
				return exit.Usagef("--withdraw", "%s", a.T("tidak dapat bersama --wait", "cannot be used with --wait"))
			}
			c, err := a.inviter(cmd.Context(), flags.login)
			if err != nil {
				return err
			}
			if flags.withdraw {
				return a.withdrawInvitations(cmd.Context(), c, args[0], cmp.Or(flags.out, args[0]+".undangan"))
			}
			isDone, err := a.needsNoInvitation(cmd.Context(), c, args[0], flags)
			if err != nil {
				return err
			}
			if isDone {
				return nil
			}
			if flags.wait {
				flags.out = cmp.Or(flags.out, args[0]+".undangan")
				return a.inviteAndWait(cmd.Context(), c, args[0], flags)
			}
			inv, err := a.invite(cmd.Context(), c, args[0], flags)
			if err != nil {
				return err
			}
			if a.Output == "json" {
				return terminal.WriteJSON(a.Stdout, inv)
			}
			if flags.out == "" {
				_, err = a.Stdout.Write([]byte(inv.Text + "\n"))
			}
			return err
		},
	}
	f := cmd.Flags()
	f.DurationVar(&flags.expires, "expires", 24*time.Hour, a.T("masa berlaku", "how long it is good"))
	f.StringVar(&flags.out, "out", "", a.T("tulis undangan ke berkas", "write the invitation to a file"))
	f.BoolVar(&flags.wait, "wait", false, a.T("lalu tunggu balai itu, tulis permintaan bagi admin pusat, dan ambil jawaban mereka",
		"then wait for that balai, write the request for the federation officers, and take their answers"))
	f.BoolVar(&flags.withdraw, "withdraw", false, a.T("tarik undangan dari server ini untuk balai itu yang belum dipakai",
		"withdraw this node's unused invitations for that balai"))
	a.TimeoutFlag(cmd)
	f.BoolVar(&flags.ifNew, "if-new", false, a.T("untuk skrip: jangan undang lagi anggota, atau balai yang sudah meminta bergabung",
		"for scripts: do not invite a member again, or a balai that has asked to join"))
	a.LoginFlags(cmd, &flags.login)
	return cmd
}

// inviter asks nobody to sign in at the server itself.
func (a Commands) inviter(ctx context.Context, login cli.Login) (*client.Client, error) {
	if login.Name == "" && a.ActsAsRoot(ctx) {
		return a.RootClient()
	}
	return a.SignedInOrAsk(ctx, login)
}

// needsNoInvitation needs --if-new, because inviting a member again is how it returns on a new server.
func (a Commands) needsNoInvitation(ctx context.Context, c *client.Client, code string, flags inviteFlags) (bool, error) {
	if !flags.ifNew {
		return false, nil
	}
	member, err := findMember(ctx, c, code)
	switch {
	case err != nil:
		return false, err
	case member.Standing == "active":
		a.TellDone(a.T("%s sudah menjadi anggota.", "%s is a member already."), code)
	case asksToJoin(member) && !flags.wait:
		a.TellDone(a.T("%s sudah meminta bergabung.", "%s has asked to join already."), code)
	default:
		return false, nil
	}
	return true, a.Facts(member, "Balai", member.Code, a.T("Status", "Standing"), member.Standing)
}

// invite makes an invitation, and says what the other balai does with it.
func (a Commands) invite(ctx context.Context, c *client.Client, code string, flags inviteFlags) (client.Invitation, error) {
	a.NameField("body.code", "CODE")
	inv, err := c.Invite(ctx, client.InviteInput{Code: code, Hours: int(flags.expires.Hours())})
	if err != nil {
		return inv, err
	}
	text := "…"
	if flags.out != "" {
		if err := files.Write(flags.out, []byte(inv.Text+"\n"), 0o600); err != nil {
			return inv, exit.Usagef("--out", "%s", exit.Reason(err))
		}
		text = "@" + flags.out
	}
	a.Tell(a.T("Berlaku sampai %s, untuk %s saja, satu kali.", "Good until %s, for %s only, once."), a.Time(inv.Expires), inv.Code)
	if inv.Needs != "" {
		a.Tell(a.T("%s memerlukan SERASI %s atau yang lebih baru. Program yang lebih lama harus diperbarui dahulu.",
			"%s needs SERASI %s or later. An older program must be upgraded first."), inv.Code, format.Plain(inv.Needs))
	}
	member, _ := findMember(ctx, c, code) // the invitation is shown only once, so advice must not fail it
	if member.Since.IsZero() {
		a.warnOfUnprovenAddress(ctx, c) // a returning member may be the very relay that is missing
		a.Tell("%s serasi setup %s", a.T("Di balai itu:", "At that balai:"), text)
		return inv, nil
	}
	a.Tell(a.T("%s sudah pernah menjadi anggota. Di servernya, agar kasus-kasusnya kembali: serasi restore --invitation %s",
		"%s has been a member. On its server, to get its cases back: serasi restore --invitation %s"), code, text)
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

// warnOfUnprovenAddress says so if an invitation holds an address that must be corrected. It is no refusal: balai that
// share a private network do reach each other.
func (a Commands) warnOfUnprovenAddress(ctx context.Context, c *client.Client) {
	checkup, _ := c.Health(ctx) // the invitation is shown only once, so advice must not fail it
	for _, item := range checkup.Readiness {
		if health.ItemID(item.ID) != health.ItemAddress || !strings.HasPrefix(item.Command, "serasi address") {
			continue
		}
		if len(checkup.Balais) == 0 { // the first invitation may well be for a balai in this network, as in a trial
			a.Tell(a.T("Undangan ini dapat dipakai di jaringan ini. "+
				"Untuk balai di tempat lain, teruskan port di router, jalankan %s, lalu undang lagi.",
				"This invitation works within this network. For a balai elsewhere, forward the port at the router, run %s, then invite again."),
				a.CommandLine("address", "HOST:PORT"))
			continue
		}
		a.Tell("%s %s.", a.Paint(terminal.Amber, a.T("Perhatian:", "Warning:")), format.Plain(item.Evidence))
		a.Tell("%s", format.Plain(item.Step))
		a.Tell(a.T("Jalankan %s, lalu undang lagi.", "Run %s, then invite again."), a.CommandLine("address", "HOST:PORT"))
	}
}
