package main

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

// interactive reports whether a person can be asked without eating a script's input.
func (a *app) interactive() bool { return a.typed != nil && !a.noInput }

// namesToken reports whether the command line or the environment names a token, in place of the saved one.
func (a *app) namesToken() bool { return a.tokenFile != "" || os.Getenv("SERASI_TOKEN") != "" }

// signIn asks for what the flags leave out, and returns a token. It saves nothing.
func (a *app) signIn(ctx context.Context, c *client.Client, l login, stepUp bool) (client.Issued, error) {
	password, err := a.askPassword(&l)
	if err != nil {
		return client.Issued{}, err
	}
	if l.code == "" && a.interactive() {
		l.code, err = a.ask("code", a.t("Kode dari aplikasi autentikator (Enter bila belum ada)",
			"Code of the authenticator app (Enter if there is none yet)"))
		if err != nil {
			return client.Issued{}, err
		}
	}
	return c.SignIn(ctx, client.SignInInput{Login: l.name, Password: password, Code: l.code, StepUp: stepUp})
}

// signedInOrAsk is signedIn that signs in first if the flags name a login, or if a person is there and has no good token.
func (a *app) signedInOrAsk(ctx context.Context, l login) (*client.Client, error) {
	c, err := a.signedIn()
	if c == nil || l.name == "" && (a.namesToken() || !a.interactive()) {
		return c, err
	}
	if err == nil && l.name == "" {
		if _, err := c.Me(ctx); !client.IsStatus(err, http.StatusUnauthorized) {
			return c, err
		}
	}
	c.Token = ""
	a.tell("%s", a.t("Masuk sebagai admin IT.", "Sign in as the IT admin."))
	issued, err := a.signIn(ctx, c, l, false)
	if err != nil {
		return nil, err
	}
	c.Token = issued.Token
	_, err = a.storeToken(issued.Token)
	return c, err
}

// withSignIn runs do for somebody who proves who they are just for that. Their token is never written, and is revoked afterwards.
func (a *app) withSignIn(ctx context.Context, l login, do func(*client.Client) error) error {
	c, err := a.node()
	if err != nil {
		return err
	}
	a.caller = nil // a refusal is not about whoever else is signed in
	issued, err := a.signIn(ctx, c, l, true)
	if err != nil {
		return err
	}
	c.Token = issued.Token
	defer func() {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 5*time.Second)
		defer cancel()
		_ = c.RevokeToken(ctx, issued.ID) // its only copy ends with this process anyway
	}()
	return do(c)
}

func needsStepUp(err error) bool {
	problem, refused := errors.AsType[*client.Problem](err)
	return refused && problem.StepUp
}

// withStepUp runs do. If the node wants a fresh proof of identity and a person is there, it asks for that and runs do again.
func (a *app) withStepUp(ctx context.Context, c *client.Client, do func(*client.Client) error) error {
	err := do(c)
	if !needsStepUp(err) || !a.interactive() {
		return err
	}
	a.tell("%s", a.t("Untuk ini, masuklah sekali lagi.", "For this, sign in once more."))
	return a.withSignIn(ctx, login{}, do)
}

// tokenPaths are the places of the saved token: the data folder and, for when its disk is full, a folder in memory.
func (a *app) tokenPaths() []string {
	runtimeDir := os.Getenv("XDG_RUNTIME_DIR")
	if runtimeDir == "" && os.Geteuid() == 0 {
		runtimeDir = "/run"
	}
	dataDir, err := filepath.Abs(a.dir)
	if runtimeDir == "" || err != nil {
		return []string{a.file("token")}
	}
	return []string{a.file("token"), filepath.Join(runtimeDir, fmt.Sprintf("serasi-%.8x.token", sha256.Sum256([]byte(dataDir))))}
}

// storeToken replaces the saved token, and returns where it is.
func (a *app) storeToken(token string) (path string, err error) {
	if err := a.removeToken(); err != nil {
		return "", err
	}
	for _, path = range a.tokenPaths() {
		err = writeFile(path, []byte(token+"\n"), 0o600)
		if !errors.Is(err, syscall.ENOSPC) && !errors.Is(err, syscall.EDQUOT) {
			break
		}
	}
	return path, err
}

func (a *app) storedToken() (token []byte, err error) {
	for _, path := range a.tokenPaths() {
		token, err = readPlain(path)
		if !errors.Is(err, fs.ErrNotExist) {
			break
		}
	}
	return token, err
}

func (a *app) removeToken() error {
	for _, path := range a.tokenPaths() {
		if _, err := os.Lstat(path); err != nil {
			continue
		}
		if err := os.Remove(path); err != nil {
			return err
		}
	}
	return nil
}

func (a *app) signOutVerb() *cobra.Command {
	return &cobra.Command{
		Use: "sign-out", Aliases: []string{"keluar"}, Args: cobra.NoArgs,
		Short: a.t("Keluar: cabut token yang disimpan, lalu hapus", "Sign out: revoke the saved token, and delete it"),
		RunE:  func(cmd *cobra.Command, _ []string) error { return a.signOut(cmd.Context()) },
	}
}

// signOut deletes the saved token even if the node cannot revoke it. A token that was named is only revoked.
func (a *app) signOut(ctx context.Context) error {
	token, err := a.bearer()
	if errors.Is(err, fs.ErrNotExist) {
		a.tell("%s", a.t("Tidak ada yang sedang masuk.", "Nobody is signed in."))
		return nil
	}
	if err == nil && !a.namesToken() {
		err = a.removeToken()
	}
	if err != nil {
		return err
	}
	err = a.revoke(ctx, token)
	if err != nil && !client.IsStatus(err, http.StatusUnauthorized) {
		if !a.namesToken() {
			a.tell("%s", a.t("Token sudah dihapus di sini, tetapi belum dicabut: salinannya masih berlaku, paling lama sehari.",
				"The token is deleted here, but not revoked: a copy of it still works, for a day at most."))
		}
		return err
	}
	a.tell("%s", a.t("Sudah keluar.", "Signed out."))
	return nil
}

func (a *app) revoke(ctx context.Context, token string) error {
	c, err := a.node()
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
