package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"

	"serasi/node"
	"serasi/node/client"
)

// newAccount holds the answers of a person who sets up an account at the terminal, through
// the same link that a browser opens.
type newAccount struct {
	name, login, pass string // pass is a file
	stepUp            bool
}

// firstLink asks the node on this machine for a link for the first account. Whoever
// may read the data folder may have one.
func (a *app) firstLink(ctx context.Context, c *client.Client) (l client.AccountLink, err error) {
	token, err := os.ReadFile(a.file("status.token"))
	if a.url != "" || err != nil {
		return l, usage("--code", "%s", a.t("wajib untuk simpul di komputer lain", "is needed for a node on another machine"))
	}
	return c.FirstLink(ctx, client.FirstLinkInput{Token: string(firstLine(token))})
}

// claimAccount asks for all that the account behind a link needs, until it is right, and ends
// signed in.
func (a *app) claimAccount(ctx context.Context, c *client.Client, code string, in newAccount) error {
	l, err := c.BehindLink(ctx, client.BehindLinkInput{Code: code})
	if err != nil {
		return err
	}
	if a.noInput && l.Demands {
		return usage("--no-input", "%s", a.t("peran ini memerlukan kode dari telepon; --link memberi tautan", "this role needs a code from a telephone; --link gives a link"))
	}
	a.fieldName = a.questionOf
	body := &client.ClaimLinkInput{Code: code, StepUp: in.stepUp}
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
func (a *app) questionOf(field string) string {
	switch strings.TrimPrefix(field, "body.") {
	case "name":
		return a.t("Nama", "Name")
	case "login":
		return a.t("Nama akun", "Login")
	case "password":
		return a.t("Sandi", "Password")
	case "first":
		return a.t("Kode dari aplikasi", "Code of the app")
	case "second":
		return a.t("Kode dari yang mengonfirmasi", "Code of who confirmed it")
	}
	return a.flagOf(field)
}

// askForAccount asks for what is not in body yet.
func (a *app) askForAccount(body *client.ClaimLinkInput, l client.LinkedAccount, in newAccount) error {
	if l.Founds && body.Login == "" {
		if err := a.need(&in.name, "name", a.t("Nama lengkap Anda", "Your full name")); err != nil {
			return err
		}
		if err := a.need(&in.login, "login", a.t("Nama akun untuk masuk, mis. agus", "Login, such as agus")); err != nil {
			return err
		}
		body.Name, body.Login = in.name, in.login
	}
	if l.Second != "" && body.Second == "" {
		code, err := a.ask("second", fmt.Sprintf(a.t("Kode dari %s, yang mengonfirmasi akun ini", "Code from %s, who confirmed this account"), l.Second))
		if err != nil {
			return err
		}
		body.Second = strings.TrimSpace(code)
	}
	if body.Password != "" {
		return nil
	}
	secret, err := a.newSecret(in.pass, "password-file", a.t("Sandi baru (minimal 12 karakter)", "New password (at least 12 characters)"))
	body.Password = string(secret)
	return err
}

// showFactor shows the secret of a second factor, for the camera and for the keyboard.
func (a *app) showFactor(address, secret string) {
	a.showQR(address)
	a.tell("%s", a.t("Pindai dengan aplikasi autentikator di telepon, atau ketik kunci ini di sana:", "Scan this with an authenticator app on your phone, or type this key there:"))
	a.tell("%s", secret)
}

func (a *app) firstCode(body *client.ClaimLinkInput, must bool) error {
	if a.noInput {
		return nil
	}
	question := a.t("Enam angka dari aplikasi", "Six digits of the app")
	if !must {
		question += a.t(" (Enter: tanpa telepon)", " (Enter: without a phone)")
	}
	first, err := a.ask("first", question)
	body.First = strings.TrimSpace(first)
	return err
}

// mistyped says what has to be typed again, and takes it out of body; false if typing
// does not help.
func (a *app) mistyped(err error, body *client.ClaimLinkInput, in newAccount) bool {
	var f *failure
	var r *client.Problem
	if a.noInput || !errors.As(err, &r) || !errors.As(err, &f) || r.Status != http.StatusUnprocessableEntity {
		return false
	}
	for _, e := range r.Errors {
		switch field := strings.TrimPrefix(e.Location, "body."); {
		case field == "password" && in.pass != "", (field == "name" || field == "login") && in.login != "":
			return false // it comes from a flag
		case field == "name" || field == "login":
			body.Login = ""
		case field == "password":
			body.Password = ""
		case field == "second":
			body.Second = ""
		}
	}
	a.tell("%s", strings.Join(f.list, "\n"))
	return true
}

// showNewAccount shows the recovery codes, this once, and keeps the token.
func (a *app) showNewAccount(done client.Admitted) error {
	withoutToken, err := convert[node.Admitted](done, nil)
	err = errors.Join(err, a.showCodes(done.Recovery, withoutToken))
	return errors.Join(err, a.saveNewSignIn(done.SignedIn, done.User.Login))
}

func (a *app) showCodes(codes []string, v any) error {
	if len(codes) > 0 {
		a.tell("%s", a.t("Kode kedua aktif. Simpan kode cadangan ini di tempat aman; masing-masing berlaku sekali:", "The second factor is on. Keep these recovery codes in a safe place; each is good once:"))
	}
	if a.output == "json" {
		return writeJSON(a.stdout, v)
	}
	if len(codes) == 0 {
		return nil
	}
	rows := make([][]string, 0, len(codes))
	for _, code := range codes {
		rows = append(rows, []string{code})
	}
	return a.table(a.columns("KODE", "CODE"), rows)
}

// saveNewSignIn keeps the token of somebody who has just set up an account or a
// second factor. The node would refuse a sign-in with the same code.
func (a *app) saveNewSignIn(t client.Issued, login string) error {
	if t.Token == "" {
		a.next("sign-in", "--login", login)
		return nil
	}
	if _, err := a.storeToken(t.Token); err != nil {
		a.tell("%s", reason(err))
		a.next("sign-in", "--login", login)
		return nil
	}
	a.tell(a.t("%s sudah masuk, sampai %s.", "%s is signed in, until %s."), login, when(t.Expires))
	return nil
}
