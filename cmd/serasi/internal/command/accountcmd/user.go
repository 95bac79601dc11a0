package accountcmd

import (
	"context"
	"net/http"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/staffing"
)

func (a Commands) UserCommand() *cobra.Command {
	return a.Group("user", a.T("Akun petugas (admin IT)", "Manage staff accounts (IT admin)"),
		a.userAdd(), a.userList(), a.userChange(), a.userLink(), a.userPassword(),
		a.userDisable(), a.userEnable())
}

func (a Commands) userAdd() *cobra.Command {
	var in client.NewUser
	var pass string
	var grants []string
	var here, stepUp bool
	cmd := &cobra.Command{
		Use: "add LOGIN", Short: a.T("Buat akun", "Make an account"), Args: cobra.ExactArgs(1),
		Long: a.T("Tanpa sandi, perintah ini memberi tautan: pemilik akun memilih sendiri sandi dan kode OTP-nya. Dengan --here hal itu dilakukan sekarang, di terminal ini.",
			"Without a password this gives a link by which they choose password and second factor by themselves. With --here they do that now, at this terminal."),
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(grants) > 0 {
				return a.refuseGrant()
			}
			if err := a.Need(&in.Name, "name", a.T("Nama lengkap", "Full name")); err != nil {
				return err
			}
			if len(in.Roles) == 0 {
				return exit.Usagef("--role", "%s", domain.JoinCodes(staffing.Roles))
			}
			c, err := a.UserClient()
			if err != nil {
				return err
			}
			a.FieldName = func(field string) string {
				switch {
				case field == "body.login":
					return "LOGIN"
				case strings.HasPrefix(field, "body.roles"):
					return "--role"
				}
				return a.passwordFlag(field)
			}
			var secret []byte
			if !here && (pass != "" || !a.NoInput) {
				if secret, err = a.NewSecret(pass, "password-file", a.T("Sandi baru (Enter: beri tautan, pemilik akun memilih sendiri)",
					"New password (Enter: give a link, they choose their own)")); err != nil {
					return err
				}
			}
			in.Login, in.Password = args[0], string(secret)
			if in.Roles, err = storedRoles(in.Roles); err != nil {
				return err
			}
			return a.askOnce(cmd.Context(), c, in.Login, func(c *client.Client) error {
				u, err := c.CreateUser(cmd.Context(), in)
				if err != nil && here {
					return a.withLinkHint(err, in.Login)
				}
				if err != nil {
					return a.unlessAdded(cmd.Context(), c, in, err)
				}
				if !u.Unclaimed { // it has a password, or this is a repetition and its owner was quicker
					return a.showUser(u)
				}
				return a.invitePerson(cmd.Context(), c, u, here, stepUp)
			})
		},
	}
	f := cmd.Flags()
	f.StringVar(&in.Name, "name", "", a.T("nama lengkap", "full name"))
	f.StringArrayVar(&in.Roles, "role", nil, a.roleUsage())
	f.StringVar(&in.Unit, "unit", "", a.T("unit kerja", "work unit"))
	f.StringArrayVar(&grants, "grant", nil, a.T(
		"selalu ditolak: kepala balai memberi izin kelompok rahasia di halaman /izin",
		"always refused: the kepala balai grants confidentiality groups on the page /izin"))
	f.StringVar(&pass, "password-file", "", a.T("berkas sandi; - untuk stdin", "file of the password; - for stdin"))
	a.hereFlags(cmd, &here, &stepUp)
	return cmd
}

// withLinkHint says how to go on if an interrupted "user add --here" has made the account, and no password.
func (a Commands) withLinkHint(refusal error, login string) error {
	if !client.IsStatus(refusal, http.StatusConflict) {
		return refusal
	}
	failure := a.Explain(refusal)
	failure.Hint = a.T("Bila itu akun yang sama: ", "If that is the same account: ") + a.CommandLine("user", "link", login, "--here")
	return failure
}

func (a Commands) userLink() *cobra.Command {
	var here, stepUp bool
	cmd := &cobra.Command{
		Use: "link LOGIN", Args: cobra.ExactArgs(1),
		Short: a.T("Beri tautan: pemilik akun memilih sandi dan kode OTP yang baru", "Give a link by which the owner of an account chooses a new password and second factor"),
		RunE: cli.OnRecord(a.App, a.account, func(ctx context.Context, c *client.Client, u client.User) error {
			return a.askOnce(ctx, c, u.Login, func(c *client.Client) error { return a.invitePerson(ctx, c, u, here, stepUp) })
		}),
	}
	a.hereFlags(cmd, &here, &stepUp)
	return cmd
}

func (a Commands) hereFlags(cmd *cobra.Command, here, stepUp *bool) {
	cmd.Flags().BoolVar(here, "here", false, a.T("pemilik akun ada di sini untuk memilih sandi dan masuk, menggantikan Anda",
		"they are here: they choose a password and are signed in, in your place"))
	cmd.Flags().BoolVar(stepUp, "step-up", false, a.T("bersama --here: token yang boleh mengonfirmasi (kepala balai)", "with --here: a token that may confirm (kepala balai)"))
}

// invitePerson lets the owner of a new account set it up, here or behind a link.
func (a Commands) invitePerson(ctx context.Context, c *client.Client, u client.User, here, stepUp bool) error {
	l, err := c.LinkUser(ctx, u.ID)
	if err != nil {
		return err
	}
	if here {
		a.Tell(a.T("Sekarang %s yang mengetik.", "Now it is %s who types."), u.Name)
		return a.ClaimAccount(ctx, c, l.Code, NewAccount{StepUp: stepUp})
	}
	a.Tell(a.T("Berikan tautan ini kepada %s saja.", "Give this link to %s and nobody else."), u.Name)
	return a.ShowLink(l)
}

// refuseGrant is the answer to --grant. Only an admin IT may make an account, and an admin IT
// may never grant a secrecy group, even with a second role. So nobody can do both at once.
func (a Commands) refuseGrant() error {
	return &exit.Error{
		Code: exit.Usage,
		Message: "--grant: " + a.T(
			"hanya kepala balai yang memberi izin kelompok rahasia, bukan admin IT; akun belum dibuat",
			"only the kepala balai grants a confidentiality group, never the IT admin; no account was made"),
		Hint: a.T(
			"Ulangi tanpa --grant. Lalu kepala balai memberi izinnya di halaman Izin kasus rahasia (/izin).",
			"Repeat without --grant. Then the kepala balai grants the group on the page Grants for confidential cases (/izin)."),
	}
}

func (a Commands) userList() *cobra.Command {
	return &cobra.Command{
		Use: "list", Short: a.T("Daftar akun", "List the accounts"), Args: cobra.NoArgs,
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, _ []string) error {
			list, err := c.ListUsers(ctx)
			if err != nil {
				return err
			}
			var rows [][]string
			for _, u := range list.Items {
				state := format.Either(u.Disabled, a.T("nonaktif", "disabled"), a.outgoingNote(u))
				rows = append(rows, []string{u.Login, u.Name, strings.Join(u.Roles, ", "), u.Unit, state, u.ID})
			}
			columns := a.Columns("LOGIN|NAMA|PERAN|UNIT||ID", "LOGIN|NAME|ROLES|UNIT||ID")
			return a.Show(list, columns, rows)
		}),
	}
}

// account finds an account by its login or id.
func (a Commands) account(ctx context.Context, c *client.Client, ref string) (client.User, error) {
	list, err := c.ListUsers(ctx)
	for _, u := range list.Items {
		if u.Login == ref || u.ID == ref {
			return u, nil
		}
	}
	if err == nil {
		err = exit.New(a.T("tidak ada akun ", "there is no account ") + ref)
	}
	return client.User{}, err
}

func (a Commands) userPassword() *cobra.Command {
	var oldFile, newFile string
	cmd := &cobra.Command{
		Use: "set-password [LOGIN]",
		Short: a.T("Ganti sandi sendiri, atau (admin IT) pasang sandi pertama akun lain",
			"Change your password, or set another account's first one (IT admin)"),
		Args: cobra.MaximumNArgs(1),
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, args []string) error {
			a.FieldName = func(field string) string {
				return format.Either(field == "body.old", "--old-password-file", a.passwordFlag(field))
			}
			id, err := a.accountID(ctx, c, args)
			if err != nil {
				return err
			}
			var old []byte
			if len(args) == 0 {
				old, err = a.UndecodedSecret(oldFile, "old-password-file", a.T("Sandi sekarang", "Present password"))
				if err != nil {
					return err
				}
			}
			secret, err := a.NewSecret(newFile, "password-file", a.T("Sandi baru (minimal 12 karakter)", "New password (at least 12 characters)"))
			if err != nil {
				return err
			}
			_, err = cli.WithPassword(ctx, a.App, old, func(old string) (struct{}, error) {
				return struct{}{}, c.SetPassword(ctx, id, client.SetPasswordInput{Old: old, Password: string(secret)})
			})
			if err != nil {
				return err
			}
			a.Tell("%s", a.T("Sandi diganti. Token yang dibuat sebelumnya berakhir.", "The password is changed. Tokens made before have ended."))
			if len(args) == 0 {
				a.SuggestNext("sign-in")
			}
			return nil
		}),
	}
	cmd.Flags().StringVar(&oldFile, "old-password-file", "", a.T("berkas sandi sekarang", "file of the present password"))
	cmd.Flags().StringVar(&newFile, "password-file", "", a.T("berkas sandi baru; - untuk stdin", "file of the new password; - for stdin"))
	return cmd
}

// accountID is the id of the account an argument names, or one's own.
func (a Commands) accountID(ctx context.Context, c *client.Client, args []string) (string, error) {
	if len(args) > 0 {
		u, err := a.account(ctx, c, args[0])
		return u.ID, err
	}
	me, err := c.Me(ctx)
	return me.User, err
}

func (a Commands) userDisable() *cobra.Command {
	var later bool
	cmd := &cobra.Command{
		Use: "disable LOGIN", Short: a.T("Nonaktifkan akun", "Disable an account"), Args: cobra.ExactArgs(1),
		RunE: cli.OnRecord(a.App, a.account, func(ctx context.Context, c *client.Client, u client.User) error {
			if later {
				return a.changeUser(ctx, c, u, client.UserPatch{Outgoing: new(true)})
			}
			all, err := c.ListUsers(ctx) // first, because admins can disable themselves
			if err != nil {
				return err
			}
			if err := a.changeUser(ctx, c, u, client.UserPatch{Disabled: new(true)}); err != nil {
				return err
			}
			otherHead := slices.ContainsFunc(all.Items, func(other client.User) bool { return other.ID != u.ID && isActiveHead(other) })
			if isActiveHead(u) && !otherHead {
				a.Tell("%s", a.Paint(terminal.Amber, a.T(
					"Sekarang tidak ada kepala balai yang dapat masuk. Minta penggantinya segera mengaktifkan akunnya.",
					"No head of the balai can sign in now. Have the successor set up their account soon.")))
			}
			return nil
		}),
	}
	cmd.Flags().BoolVar(&later, "after-successor", false,
		a.T("untuk kepala balai: baru saat kepala balai lain masuk", "for a head: only when another head signs in"))
	return cmd
}

func isActiveHead(u client.User) bool {
	return slices.Contains(u.Roles, string(domain.Head)) && !u.Disabled && !u.Unclaimed
}

func (a Commands) userEnable() *cobra.Command {
	return &cobra.Command{
		Use: "enable LOGIN", Short: a.T("Aktifkan akun lagi", "Enable an account again"), Args: cobra.ExactArgs(1),
		RunE: cli.OnRecord(a.App, a.account, func(ctx context.Context, c *client.Client, u client.User) error {
			return a.changeUser(ctx, c, u, client.UserPatch{Disabled: new(false), Outgoing: new(false)})
		}),
	}
}

func (a Commands) changeUser(ctx context.Context, c *client.Client, u client.User, patch client.UserPatch) error {
	a.FieldName = func(field string) string {
		switch {
		case field == "body.outgoing":
			return "--after-successor"
		case strings.HasPrefix(field, "body.roles"):
			return "--role"
		}
		return a.FlagOf(field)
	}
	return a.askOnce(ctx, c, u.Login, func(c *client.Client) error {
		u, err := c.ChangeUser(ctx, u.ID, u.Version, patch)
		if err != nil {
			return err
		}
		return a.showUser(u)
	})
}

func (a Commands) outgoingNote(u client.User) string {
	return format.Either(u.Outgoing, a.T("berakhir saat penggantinya masuk", "ends when the successor signs in"), "")
}
