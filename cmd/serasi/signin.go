package main

import (
	"context"
	"strings"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

// login is what the flags say about an account; pass is a file.
type login struct {
	name, pass, code string
}

func (a *app) loginFlags(cmd *cobra.Command, l *login) {
	f := cmd.Flags()
	f.StringVar(&l.name, "login", "", a.t("nama akun", "name of the account"))
	f.StringVar(&l.pass, "password-file", "", a.t("berkas sandi; - untuk stdin", "file of the password; - for stdin"))
	f.StringVar(&l.code, "code", "", a.t("kode sekali pakai, bila akun memakainya", "one-time code, if the account has one"))
}

// askPassword asks for the login if it is missing, and returns the password.
func (a *app) askPassword(l *login) (string, error) {
	if err := a.need(&l.name, "login", a.t("Nama akun", "Login")); err != nil {
		return "", err
	}
	password, err := a.secret(l.pass, "password-file", a.t("Sandi", "Password"))
	return string(password), err
}

func (a *app) signInVerb() *cobra.Command {
	var l login
	var stepUp bool
	var out string
	cmd := &cobra.Command{
		Use: "sign-in", Aliases: []string{"masuk"}, Args: cobra.NoArgs,
		Short: a.t("Masuk; token sehari disimpan di folder data", "Sign in; a token for a day is kept in the data folder"),
		RunE: a.asGuest(func(ctx context.Context, c *client.Client, _ []string) error {
			t, err := a.signIn(ctx, c, l, stepUp)
			if err != nil {
				return err
			}
			return a.saveToken(t, out)
		}),
	}
	a.loginFlags(cmd, &l)
	cmd.Flags().BoolVar(&stepUp, "step-up", false, a.t("token yang boleh mengonfirmasi (kepala balai)", "a token that may confirm (kepala balai)"))
	cmd.Flags().StringVar(&out, "out", "", a.t("simpan token ke berkas ini", "keep the token in this file"))
	return cmd
}

// saveToken writes a token where only its owner reads it. Without a path it becomes the one that all commands use.
func (a *app) saveToken(t client.Issued, path string) (err error) {
	if path == "" {
		path, err = a.storeToken(t.Token)
	} else {
		err = writeFile(path, []byte(t.Token+"\n"), 0o600)
	}
	if err != nil {
		return usage("--out", "%s", reason(err))
	}
	a.tell(a.t("Token disimpan di %s, berlaku sampai %s.", "The token is in %s, good until %s."), path, when(t.Expires))
	t.Token = ""
	if a.output == "json" {
		return writeJSON(a.stdout, t)
	}
	return nil
}

func (a *app) tokenVerb() *cobra.Command {
	return a.group("token", a.t("Token untuk program", "Tokens for programs"), a.tokenNew(), a.tokenList(), a.tokenRevoke())
}

func (a *app) tokenNew() *cobra.Command {
	var l login
	var in client.CreateTokenInput
	var scopes, out string
	cmd := &cobra.Command{
		Use: "new", Short: a.t("Buat token", "Make a token"), Args: cobra.NoArgs,
		PreRunE: func(*cobra.Command, []string) error {
			if err := a.need(&in.Label, "label", a.t("Untuk apa token ini", "What the token is for")); err != nil {
				return err
			}
			return a.need(&out, "out", a.t("Berkas token", "File of the token"))
		},
		RunE: a.asGuest(func(ctx context.Context, c *client.Client, _ []string) (err error) {
			if in.Password, err = a.askPassword(&l); err != nil {
				return err
			}
			in.Login, in.Code, in.Scopes = l.name, l.code, strings.Split(scopes, ",")
			t, err := c.CreateToken(ctx, in)
			if err != nil {
				return err
			}
			return a.saveToken(t, out)
		}),
	}
	a.loginFlags(cmd, &l)
	f := cmd.Flags()
	f.StringVar(&in.Label, "label", "", a.t("untuk apa", "what it is for"))
	f.StringVar(&scopes, "scopes", "read", "read,write,handoff,node,stepup")
	f.IntVar(&in.Days, "days", 0, a.t("masa berlaku dalam hari (0: 90)", "days it is good (0: 90)"))
	f.StringVar(&out, "out", "", a.t("berkas token", "file of the token"))
	return cmd
}

func (a *app) tokenList() *cobra.Command {
	return &cobra.Command{
		Use: "list", Short: a.t("Token milik sendiri", "Your tokens"), Args: cobra.NoArgs,
		RunE: a.asUser(func(ctx context.Context, c *client.Client, _ []string) error {
			l, err := c.ListTokens(ctx, client.ListTokensQuery{})
			if err != nil {
				return err
			}
			var rows [][]string
			for _, t := range l.Items {
				rows = append(rows, []string{
					t.ID, t.Label, strings.Join(t.Scopes, ","), when(t.Expires), when(t.Used), yesNo(t.Revoked, a.t("dicabut", "revoked"), ""),
				})
			}
			return a.show(l, a.columns("ID|LABEL|BOLEH|SAMPAI|DIPAKAI|", "ID|LABEL|SCOPES|UNTIL|USED|"), rows)
		}),
	}
}

func (a *app) tokenRevoke() *cobra.Command {
	return &cobra.Command{
		Use: "revoke ID", Short: a.t("Cabut token", "Revoke a token"), Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if !isID(args[0]) {
				return usage("ID", "%s", a.t("bukan id token", "is not the id of a token"))
			}
			c, err := a.signedIn()
			if err != nil {
				return err
			}
			if err := c.RevokeToken(cmd.Context(), args[0]); err != nil {
				return err
			}
			a.tell("%s", a.t("Token dicabut.", "The token is revoked."))
			return nil
		},
	}
}

func (a *app) firstAdminVerb() *cobra.Command {
	var code string
	var in newAccount
	var link bool
	cmd := &cobra.Command{
		Use: "first-admin", Args: cobra.NoArgs,
		Short: a.t("Buat akun pertama (admin IT), di sini atau lewat tautan di peramban", "Make the first account (admin IT), here or by a link in the browser"),
		Long: a.t("Siapa yang boleh membaca folder data simpul ini boleh membuat akun pertamanya. Dengan --code: kode sekali pakai dari init atau join, juga dari komputer lain.",
			"Whoever may read the data folder of this node may make its first account. With --code: the one-time code from init or join, from another machine too."),
		RunE: func(cmd *cobra.Command, _ []string) error {
			if code != "" {
				return a.firstByCode(cmd, code, in)
			}
			c, err := a.node()
			if err != nil {
				return err
			}
			l, err := a.firstLink(cmd.Context(), c)
			if err != nil {
				return err
			}
			if link {
				return a.showLink(l)
			}
			a.tell(a.t("Di peramban (berlaku satu kali, sampai %s): %s", "In a browser (good once, until %s): %s"), clock(l.Expires), a.paint(bold, l.Address))
			a.tell("%s", a.t("Atau di sini:", "Or here:"))
			return a.claimAccount(cmd.Context(), c, l.Code, in)
		},
	}
	f := cmd.Flags()
	f.StringVar(&code, "code", "", a.t("kode sekali pakai dari init atau join", "one-time code from init or join"))
	f.StringVar(&in.login, "login", "", a.t("nama akun", "name of the account"))
	f.StringVar(&in.name, "name", "", a.t("nama lengkap", "full name"))
	f.StringVar(&in.pass, "password-file", "", a.t("berkas sandi; - untuk stdin", "file of the password; - for stdin"))
	f.BoolVar(&link, "link", false, a.t("hanya tulis tautannya", "only write the link"))
	return cmd
}

// firstByCode makes the first account with the code that init or join showed.
func (a *app) firstByCode(cmd *cobra.Command, code string, in newAccount) error {
	if err := a.need(&in.login, "login", a.t("Nama akun", "Login")); err != nil {
		return err
	}
	c, err := a.node()
	if err != nil {
		return err
	}
	a.fieldName = a.passwordFlag
	secret, err := a.newSecret(in.pass, "password-file", a.t("Sandi baru (minimal 12 karakter)", "New password (at least 12 characters)"))
	if err != nil {
		return err
	}
	u, err := c.ClaimFirst(cmd.Context(), client.ClaimFirstInput{Code: code, Login: in.login, Password: string(secret)})
	if err != nil {
		return err
	}
	err = a.showUser(u)
	a.next("second-factor", "--login", u.Login)
	return err
}

// showLink writes a link, and nothing else, to stdout.
func (a *app) showLink(l client.AccountLink) error {
	if a.output == "json" {
		return writeJSON(a.stdout, l)
	}
	if l.Second != "" {
		a.tell(a.t("Orangnya juga memerlukan kode dari %s, yang mengonfirmasinya.", "They need the code of %s, too, who confirmed it."), l.Second)
	}
	a.tell(a.t("Berlaku satu kali, sampai %s:", "Good once, until %s:"), when(l.Expires))
	_, err := a.stdout.Write([]byte(l.Address + "\n"))
	return err
}

func (a *app) passwordFlag(field string) string {
	if strings.HasSuffix(field, "password") {
		return "--password-file"
	}
	return a.flagOf(field)
}

func (a *app) showUser(u client.User) error {
	return a.facts(u, "Id", u.ID, "Login", u.Login, a.t("Nama", "Name"), u.Name, a.t("Peran", "Roles"), strings.Join(u.Roles, ", "),
		"Unit", u.Unit, a.t("Keadaan", "State"), yesNo(u.Disabled, a.t("dinonaktifkan", "disabled"), ""))
}
