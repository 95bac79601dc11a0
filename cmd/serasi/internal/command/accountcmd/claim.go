package accountcmd

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/staffing"
)

// NewAccount holds the answers of a person who sets up an account at the terminal, through
// the same link that a browser opens.
type NewAccount struct {
	Name, Login, PasswordFile string // pass is a file
	StepUp                    bool
}

// FirstLink asks the node on this machine for a link for the first account. Whoever
// may read the data folder may have one.
func (a Commands) FirstLink(ctx context.Context, c *client.Client) (l client.AccountLink, err error) {
	token, err := os.ReadFile(a.Path("status.token"))
	if a.URL != "" || err != nil {
		return l, exit.Usagef("--code", "%s", a.T("wajib untuk server di komputer lain", "is needed for a node on another machine"))
	}
	return c.FirstLink(ctx, client.FirstLinkInput{Token: string(files.FirstLine(token))})
}

// ClaimAccount asks for all that the account behind a link needs, until it is right, and ends
// signed in.
func (a Commands) ClaimAccount(ctx context.Context, c *client.Client, code string, in NewAccount) error {
	l, err := c.BehindLink(ctx, client.BehindLinkInput{Code: code})
	if err != nil {
		return err
	}
	if a.NoInput && l.Demands {
		return exit.Usagef("--no-input", "%s",
			a.T("peran ini memerlukan kode dari telepon; --link memberi tautan", "this role needs a code from a phone; --link gives a link"))
	}
	a.FieldName = a.questionOf
	body := &client.ClaimLinkInput{Code: code, StepUp: in.StepUp}
	for shown := false; ; shown = true {
		if err := a.askForAccount(body, l, in); err != nil {
			return err
		}
		if !shown {
			a.showFactor(l.Factor.Address, l.Factor.Secret)
		}
		if err := a.firstCode(body, l.Demands); err != nil {
			return err
		}
		done, err := c.ClaimLink(ctx, *body)
		if err == nil {
			return a.showNewAccount(done)
		}
		if !a.mistyped(err, body, in) {
			return err
		}
	}
}

// questionOf names a field as the question did that filled it.
func (a Commands) questionOf(field string) string {
	switch strings.TrimPrefix(field, "body.") {
	case "name":
		return a.T("Nama", "Name")
	case "login":
		return a.T("Nama akun", "Login")
	case "password":
		return a.T("Sandi", "Password")
	case "first":
		return a.T("Kode dari aplikasi", "Code of the app")
	case "second":
		return a.T("Kode dari yang mengonfirmasi", "Code of who confirmed it")
	}
	return a.FlagOf(field)
}

// askForAccount asks for what is not in body yet.
func (a Commands) askForAccount(body *client.ClaimLinkInput, l client.LinkedAccount, in NewAccount) error {
	if l.Founds && body.Login == "" {
		if err := a.Need(&in.Name, "name", a.T("Nama lengkap Anda", "Your full name")); err != nil {
			return err
		}
		if err := a.needNewLogin(&in.Login, a.T("Nama akun untuk masuk, mis. agus", "Login, such as agus")); err != nil {
			return err
		}
		body.Name, body.Login = in.Name, in.Login
	}
	if l.Second != "" && body.Second == "" {
		code, err := a.Ask("second", fmt.Sprintf(a.T("Kode dari %s, yang mengonfirmasi akun ini", "Code from %s, who confirmed this account"), l.Second))
		if err != nil {
			return err
		}
		body.Second = strings.TrimSpace(code)
	}
	if body.Password != "" {
		return nil
	}
	secret, err := a.NewSecret(in.PasswordFile, "password-file", a.T("Sandi baru (minimal 12 karakter)", "New password (at least 12 characters)"))
	body.Password = string(secret)
	return err
}

// needNewLogin asks until the login has a valid form. One that came from the flag is refused instead.
func (a Commands) needNewLogin(login *string, question string) error {
	isFromFlag := *login != ""
	for {
		if err := a.Need(login, "login", question); err != nil {
			return err
		}
		faults := staffing.LoginFieldErrors(*login)
		if len(faults) == 0 {
			return nil
		}
		words := a.Language().Words(faults[0].Words)
		if isFromFlag {
			return exit.Usagef("--login", "%s", words)
		}
		a.Tell("%s: %s", a.questionOf("login"), words)
		*login = ""
	}
}

// showFactor shows the secret of a second factor, for the camera and for the keyboard.
func (a Commands) showFactor(address, secret string) {
	a.ShowQR(address)
	a.Tell("%s", a.T("Pindai dengan aplikasi autentikator di telepon, atau ketik kunci ini di sana:", "Scan this with an authenticator app on your phone, or type this key there:"))
	a.Tell("%s", secret)
}

func (a Commands) firstCode(body *client.ClaimLinkInput, must bool) error {
	if a.NoInput {
		return nil
	}
	question := a.T("Enam angka dari aplikasi", "Six digits of the app")
	if !must {
		question += a.T(" (Enter: tanpa telepon)", " (Enter: without a phone)")
	}
	first, err := a.Ask("first", question)
	body.First = strings.TrimSpace(first)
	return err
}

// mistyped says what has to be typed again, and takes it out of body; false if typing
// does not help.
func (a Commands) mistyped(err error, body *client.ClaimLinkInput, in NewAccount) bool {
	var f *exit.Error
	var r *client.Problem
	if a.NoInput || !errors.As(err, &r) || !errors.As(err, &f) || r.Status != http.StatusUnprocessableEntity {
		return false
	}
	for _, e := range r.Errors {
		switch field := strings.TrimPrefix(e.Location, "body."); {
		case field == "password" && in.PasswordFile != "", (field == "name" || field == "login") && in.Login != "":
			return false // it comes from a flag
		case field == "name" || field == "login":
			body.Login = ""
		case field == "password":
			body.Password = ""
		case field == "second":
			body.Second = ""
		}
	}
	a.Tell("%s", strings.Join(f.Details, "\n"))
	return true
}

// showNewAccount shows the recovery codes, this once, and keeps the token.
func (a Commands) showNewAccount(done client.Admitted) error {
	withoutToken, err := cli.Convert[struct {
		User     domain.User `json:"user"`
		Recovery []string    `json:"recovery,omitempty"`
	}](done, nil)
	// The account exists by now, so its codes are shown and its sign-in is saved whatever fails.
	showErr := a.showCodes(done.Recovery, withoutToken)
	err = errors.Join(err, showErr)
	saveErr := a.saveNewSignIn(done.SignedIn, done.User.Login)
	return errors.Join(err, saveErr)
}

func (a Commands) showCodes(codes []string, v any) error {
	if len(codes) > 0 {
		a.Tell("%s", a.T("Kode OTP aktif. Simpan kode cadangan ini di tempat aman; masing-masing berlaku sekali:", "The second factor is on. Keep these recovery codes in a safe place; each is good once:"))
	}
	if a.Output == "json" {
		return terminal.WriteJSON(a.Stdout, v)
	}
	if len(codes) == 0 {
		return nil
	}
	rows := make([][]string, 0, len(codes))
	for _, code := range codes {
		rows = append(rows, []string{code})
	}
	return a.Table(a.Columns("KODE", "CODE"), rows)
}

// saveNewSignIn keeps the token of somebody who has just set up an account or a
// second factor. The node would refuse a sign-in with the same code.
func (a Commands) saveNewSignIn(t client.Issued, login string) error {
	if t.Token == "" {
		a.SuggestNext("sign-in", "--login", login)
		return nil
	}
	if _, err := a.StoreToken(t.Token); err != nil {
		a.Tell("%s", exit.Reason(err))
		a.SuggestNext("sign-in", "--login", login)
		return nil
	}
	a.Tell(a.T("%s sudah masuk, sampai %s.", "%s is signed in, until %s."), login, a.Time(t.Expires))
	return nil
}
