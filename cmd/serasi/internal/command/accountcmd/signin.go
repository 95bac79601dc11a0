package accountcmd

import (
	"context"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
)

func (a Commands) SignInCommand() *cobra.Command {
	var l cli.Login
	var stepUp bool
	var out string
	cmd := &cobra.Command{
		Use: "sign-in", Aliases: []string{"masuk"}, SuggestFor: []string{"login"}, Args: cobra.NoArgs,
		Short: a.T("Masuk; token sehari disimpan di folder data", "Sign in; a token for a day is kept in the data folder"),
		RunE: a.AsGuest(func(ctx context.Context, c *client.Client, _ []string) error {
			t, err := a.SignIn(ctx, c, l, stepUp)
			if err != nil {
				return err
			}
			return a.saveToken(t, out)
		}),
	}
	a.LoginFlags(cmd, &l)
	cmd.Flags().BoolVar(&stepUp, "step-up", false, a.T("token yang boleh mengonfirmasi (kepala balai)", "a token that may confirm (kepala balai)"))
	cmd.Flags().StringVar(&out, "out", "", a.T("simpan token ke berkas ini", "keep the token in this file"))
	return cmd
}

// saveToken writes a token where only its owner reads it. Without a path it becomes the one that all commands use.
func (a Commands) saveToken(t client.Issued, path string) (err error) {
	if path == "" {
		path, err = a.StoreToken(t.Token)
	} else {
		err = files.Write(path, []byte(t.Token+"\n"), 0o600)
	}
	if err != nil {
		return exit.Usagef("--out", "%s", exit.Reason(err))
	}
	a.Tell(a.T("Token disimpan di %s, berlaku sampai %s.", "The token is in %s, good until %s."), path, a.Time(t.Expires))
	t.Token = ""
	if a.Output == "json" {
		return terminal.WriteJSON(a.Stdout, t)
	}
	return nil
}

func (a Commands) TokenCommand() *cobra.Command {
	return a.Group("token", a.T("Token untuk program", "Tokens for programs"), a.tokenNew(), a.tokenList(), a.tokenRevoke())
}

func (a Commands) tokenNew() *cobra.Command {
	var l cli.Login
	var in client.CreateTokenInput
	var scopes, out string
	cmd := &cobra.Command{
		Use: "new", Short: a.T("Buat token", "Make a token"), Args: cobra.NoArgs,
		PreRunE: func(*cobra.Command, []string) error {
			if err := a.Need(&in.Label, "label", a.T("Untuk apa token ini", "What the token is for")); err != nil {
				return err
			}
			return a.Need(&out, "out", a.T("Berkas token", "File of the token"))
		},
		RunE: a.AsGuest(func(ctx context.Context, c *client.Client, _ []string) (err error) {
			password, err := a.AskPassword(&l)
			if err != nil {
				return err
			}
			in.Login, in.Code, in.Scopes = l.Name, l.Code, strings.Split(scopes, ",")
			t, err := cli.WithPassword(ctx, a.App, password, func(password string) (client.Issued, error) {
				in.Password = password
				return c.CreateToken(ctx, in)
			})
			if err != nil {
				return err
			}
			return a.saveToken(t, out)
		}),
	}
	a.LoginFlags(cmd, &l)
	f := cmd.Flags()
	f.StringVar(&in.Label, "label", "", a.T("untuk apa", "what it is for"))
	f.StringVar(&scopes, "scopes", "read",
		a.T("read,write,handoff,node,stepup; atau metrics saja", "read,write,handoff,node,stepup; or only metrics"))
	f.IntVar(&in.Days, "days", 0, a.T("masa berlaku dalam hari (0: 90)", "days it is good (0: 90)"))
	f.StringVar(&out, "out", "", a.T("berkas token", "file of the token"))
	return cmd
}

func (a Commands) tokenList() *cobra.Command {
	return &cobra.Command{
		Use: "list", SuggestFor: []string{"whoami"}, Args: cobra.NoArgs,
		Short: a.T("Siapa yang sedang masuk, dan tokennya", "Show who is signed in, and their tokens"),
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, _ []string) error {
			l, err := c.ListTokens(ctx, client.ListTokensQuery{})
			if err != nil {
				return err
			}
			me, err := c.Me(ctx)
			if err != nil {
				return err
			}
			a.Tell(a.T("Token milik %s (%s):", "The tokens of %s (%s):"), format.Plain(me.Name), format.Plain(strings.Join(me.Roles, ", ")))
			var rows [][]string
			for _, t := range l.Items {
				rows = append(rows, []string{
					t.ID, t.Label, strings.Join(t.Scopes, ","), a.Time(t.Expires), a.Time(t.Used), format.Either(t.Revoked, a.T("dicabut", "revoked"), ""),
				})
			}
			return a.Show(l, a.Columns("ID|LABEL|BOLEH|SAMPAI|DIPAKAI|", "ID|LABEL|SCOPES|UNTIL|USED|"), rows)
		}),
	}
}

func (a Commands) tokenRevoke() *cobra.Command {
	return &cobra.Command{
		Use: "revoke ID", Short: a.T("Cabut token", "Revoke a token"), Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if !cli.IsID(args[0]) {
				return exit.Usagef("ID", "%s", a.T("bukan id token", "is not the id of a token"))
			}
			c, err := a.UserClient()
			if err != nil {
				return err
			}
			if err := c.RevokeToken(cmd.Context(), args[0]); err != nil {
				return err
			}
			a.Tell("%s", a.T("Token dicabut.", "The token is revoked."))
			return nil
		},
	}
}

func (a Commands) FirstAdminCommand() *cobra.Command {
	var code string
	var in NewAccount
	var link bool
	cmd := &cobra.Command{
		Use: "first-admin", Args: cobra.NoArgs,
		Short: a.T("Buat akun pertama (admin IT), di sini atau lewat tautan di peramban",
			"Make the first account (IT admin), here or by a link in the browser"),
		Long: a.T("Siapa yang boleh membaca folder data server ini boleh membuat akun pertamanya. Dengan --code: kode sekali pakai dari init atau join, juga dari komputer lain.",
			"Whoever may read the data folder of this node may make its first account. With --code: the one-time code from init or join, from another machine too."),
		RunE: func(cmd *cobra.Command, _ []string) error {
			if code != "" {
				return a.firstByCode(cmd, code, in)
			}
			c, err := a.GuestClient()
			if err != nil {
				return err
			}
			l, err := a.FirstLink(cmd.Context(), c)
			if err != nil {
				return err
			}
			if link {
				return a.ShowLink(l)
			}
			a.Tell(a.T("Di peramban (berlaku satu kali, sampai %s): %s", "In a browser (good once, until %s): %s"), a.Clock(l.Expires),
				a.Paint(terminal.Bold, l.Address))
			a.Tell("%s", a.T("Atau di sini:", "Or here:"))
			return a.ClaimAccount(cmd.Context(), c, l.Code, in)
		},
	}
	f := cmd.Flags()
	f.StringVar(&code, "code", "", a.T("kode sekali pakai dari init atau join", "one-time code from init or join"))
	f.StringVar(&in.Login, "login", "", a.T("nama akun", "name of the account"))
	f.StringVar(&in.Name, "name", "", a.T("nama lengkap", "full name"))
	f.StringVar(&in.PasswordFile, "password-file", "", a.T("berkas sandi; - untuk stdin", "file of the password; - for stdin"))
	f.BoolVar(&link, "link", false, a.T("hanya tulis tautannya", "only write the link"))
	return cmd
}

// firstByCode makes the first account with the code that init or join showed.
func (a Commands) firstByCode(cmd *cobra.Command, code string, in NewAccount) error {
	if err := a.needNewLogin(&in.Login, a.T("Nama akun", "Login")); err != nil {
		return err
	}
	c, err := a.GuestClient()
	if err != nil {
		return err
	}
	a.FieldName = a.passwordFlag
	secret, err := a.NewSecret(in.PasswordFile, "password-file", a.T("Sandi baru (minimal 12 karakter)", "New password (at least 12 characters)"))
	if err != nil {
		return err
	}
	u, err := c.ClaimFirst(cmd.Context(), client.ClaimFirstInput{Code: code, Login: in.Login, Password: string(secret)})
	if err != nil {
		return err
	}
	err = a.showUser(u)
	a.SuggestNext("second-factor", "--login", u.Login)
	return err
}

// ShowLink writes a link, and nothing else, to stdout.
func (a Commands) ShowLink(l client.AccountLink) error {
	if a.Output == "json" {
		return terminal.WriteJSON(a.Stdout, l)
	}
	if l.Second != "" {
		a.Tell(a.T("Pemilik akun juga memerlukan kode dari %s, yang mengonfirmasinya.",
			"They need the code of %s, too, who confirmed it."), l.Second)
	}
	a.Tell(a.T("Berlaku satu kali, sampai %s:", "Good once, until %s:"), a.Time(l.Expires))
	_, err := a.Stdout.Write([]byte(l.Address + "\n"))
	return err
}

func (a Commands) passwordFlag(field string) string {
	if strings.HasSuffix(field, "password") {
		return "--password-file"
	}
	return a.FlagOf(field)
}

func (a Commands) showUser(u client.User) error {
	return a.Facts(u, "Id", u.ID, "Login", u.Login, a.T("Nama", "Name"), u.Name, a.T("Peran", "Roles"), strings.Join(u.Roles, ", "),
		"Unit", u.Unit, a.T("Status", "State"), format.Either(u.Disabled, a.T("dinonaktifkan", "disabled"), a.outgoingNote(u)))
}
