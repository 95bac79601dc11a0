package cli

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

	"serasi/cmd/serasi/internal/cli/files"
	"serasi/node/client"
)

// NamesToken reports whether the command line or the environment names a token, in place of the saved one.
func (a *App) NamesToken() bool { return a.TokenFile != "" || os.Getenv("SERASI_TOKEN") != "" }

// SignIn asks for what the flags leave out, and returns a token. It saves nothing.
func (a *App) SignIn(ctx context.Context, c *client.Client, l Login, stepUp bool) (client.Issued, error) {
	password, err := a.AskPassword(&l)
	if err != nil {
		return client.Issued{}, err
	}
	if l.Code == "" && a.Interactive() {
		l.Code, err = a.Ask("code", a.T("Kode dari aplikasi autentikator (Enter bila belum ada)",
			"Code of the authenticator app (Enter if there is none yet)"))
		if err != nil {
			return client.Issued{}, err
		}
	}
	return WithPassword(ctx, a, password, func(password string) (client.Issued, error) {
		return c.SignIn(ctx, client.SignInInput{Login: l.Name, Password: password, Code: l.Code, StepUp: stepUp})
	})
}

// SignedInOrAsk is UserClient that signs in first if the flags name a login, or if a person is there and has no good token.
func (a *App) SignedInOrAsk(ctx context.Context, l Login) (*client.Client, error) {
	c, err := a.UserClient()
	if c == nil || l.Name == "" && (a.NamesToken() || !a.Interactive()) {
		return c, err
	}
	if err == nil && l.Name == "" {
		if _, err := c.Me(ctx); !client.IsStatus(err, http.StatusUnauthorized) {
			return c, err
		}
	}
	c.Token = ""
	a.Tell("%s", a.T("Masuk sebagai admin IT.", "Sign in as the IT admin."))
	issued, err := a.SignIn(ctx, c, l, false)
	if err != nil {
		return nil, err
	}
	c.Token = issued.Token
	_, err = a.StoreToken(issued.Token)
	return c, err
}

// WithSignIn runs do for somebody who proves who they are just for that. Their token is never written, and is revoked afterwards.
func (a *App) WithSignIn(ctx context.Context, l Login, do func(*client.Client) error) error {
	c, err := a.GuestClient()
	if err != nil {
		return err
	}
	a.caller = nil // a refusal is not about whoever else is signed in
	issued, err := a.SignIn(ctx, c, l, true)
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

// NeedsStepUp reports whether the node asks for a fresh proof of identity.
func NeedsStepUp(err error) bool {
	problem, refused := errors.AsType[*client.Problem](err)
	return refused && problem.StepUp
}

// WithStepUp runs do. If the node wants a fresh proof of identity and a person is there, it asks for that and runs do again.
func (a *App) WithStepUp(ctx context.Context, c *client.Client, do func(*client.Client) error) error {
	err := do(c)
	if !NeedsStepUp(err) || !a.Interactive() {
		return err
	}
	a.Tell("%s", a.T("Untuk ini, masuklah sekali lagi.", "For this, sign in once more."))
	return a.WithSignIn(ctx, Login{}, do)
}

// tokenPaths are the places of the saved token: the data folder and, for when its disk is full, a folder in memory.
func (a *App) tokenPaths() []string {
	runtimeDir := os.Getenv("XDG_RUNTIME_DIR")
	if runtimeDir == "" && os.Geteuid() == 0 {
		runtimeDir = "/run"
	}
	dataDir, err := filepath.Abs(a.Dir)
	if runtimeDir == "" || err != nil {
		return []string{a.Path("token")}
	}
	return []string{a.Path("token"), filepath.Join(runtimeDir, fmt.Sprintf("serasi-%.8x.token", sha256.Sum256([]byte(dataDir))))}
}

// StoreToken replaces the saved token, and returns where it is.
func (a *App) StoreToken(token string) (path string, err error) {
	if err := a.RemoveToken(); err != nil {
		return "", err
	}
	for _, path = range a.tokenPaths() {
		err = files.WriteUnflushed(path, []byte(token+"\n"), 0o600)
		if !errors.Is(err, syscall.ENOSPC) && !errors.Is(err, syscall.EDQUOT) {
			break
		}
	}
	return path, err
}

func (a *App) storedToken() (token []byte, err error) {
	for _, path := range a.tokenPaths() {
		token, err = files.ReadRegular(path)
		if !errors.Is(err, fs.ErrNotExist) {
			break
		}
	}
	return token, err
}

// RemoveToken deletes the saved token without revoking it.
func (a *App) RemoveToken() error {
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

// Login is what the flags say about an account; pass is a file.
type Login struct {
	Name, PasswordFile, Code string
}

// LoginFlags adds the flags that fill l to cmd.
func (a *App) LoginFlags(cmd *cobra.Command, l *Login) {
	f := cmd.Flags()
	f.StringVar(&l.Name, "login", "", a.T("nama akun", "name of the account"))
	f.StringVar(&l.PasswordFile, "password-file", "", a.T("berkas sandi; - untuk stdin", "file of the password; - for stdin"))
	f.StringVar(&l.Code, "code", "", a.T("kode sekali pakai, bila akun memakainya", "one-time code, if the account has one"))
}

// AskPassword asks for the login if it is missing, and returns the password for WithPassword.
func (a *App) AskPassword(l *Login) ([]byte, error) {
	if err := a.Need(&l.Name, "login", a.T("Nama akun", "Login")); err != nil {
		return nil, err
	}
	return a.UndecodedSecret(l.PasswordFile, "password-file", a.T("Sandi", "Password"))
}
