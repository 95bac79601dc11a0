package cli

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"net/url"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

// RunFunc is what cobra runs for a verb.
type RunFunc = func(cmd *cobra.Command, args []string) error

// An Action is the work of a verb at a running node, on the verb's arguments or on the
// record that they name.
type Action[T any] func(ctx context.Context, c *client.Client, subject T) error

// AsGuest runs do without a token.
func (a *App) AsGuest(do Action[[]string]) RunFunc { return connected(a.GuestClient, do) }

// AsUser runs do with the token of whoever is signed in.
func (a *App) AsUser(do Action[[]string]) RunFunc { return connected(a.UserClient, do) }

// AsStatusReader runs do with the StatusClient.
func (a *App) AsStatusReader(do Action[[]string]) RunFunc { return connected(a.StatusClient, do) }

func connected(connect func() (*client.Client, error), do Action[[]string]) RunFunc {
	return func(cmd *cobra.Command, args []string) error {
		c, err := connect()
		if err != nil {
			return err
		}
		return do(cmd.Context(), c, args)
	}
}

// OnRecord runs do on the record that find returns for the first argument.
func OnRecord[T any](a *App, find func(context.Context, *client.Client, string) (T, error), do Action[T]) RunFunc {
	return a.AsUser(func(ctx context.Context, c *client.Client, args []string) error {
		record, err := find(ctx, c, args[0])
		if err != nil {
			return err
		}
		return do(ctx, c, record)
	})
}

// NewClient returns a client whose errors are failures in the language of a.
func (a *App) NewClient(base string, via *http.Client) *client.Client {
	base = strings.TrimRight(base, "/")
	wrap := func(err error) error { return a.callFailure(base, err) }
	return &client.Client{URL: base, Language: a.Lang, HTTP: via, WrapError: wrap}
}

// GuestClient is the client of the node that --url or the data folder names.
func (a *App) GuestClient() (*client.Client, error) {
	base, trust := a.URL, (*tls.Config)(nil)
	if base == "" {
		b, err := files.ReadRegular(a.Path("people.url"))
		if errors.Is(err, fs.ErrPermission) {
			return nil, &exit.Error{
				Code:    exit.NotAllowed,
				Message: exit.Reason(err),
				Hint:    a.T("Jalankan sebagai root: ", "Run it as root: ") + a.SudoLine(),
				Cause:   err,
			}
		}
		if err != nil {
			return nil, &exit.Error{
				Code:    exit.Unreachable,
				Message: fmt.Sprintf(a.T("tidak ada server yang berjalan di folder %s", "no node runs in the folder %s"), a.Dir),
				Hint:    a.T("Hidupkan: ", "Start it: ") + a.CommandLine("run") + a.T(", atau beri --url", ", or give --url"),
				Cause:   err,
			}
		}
		lines := strings.Fields(string(b))
		if len(lines) == 2 {
			trust = pinnedBy(a.Path("people.url"), lines[1])
		}
		base = cmp.Or(lines...)
	}
	u, err := url.Parse(base)
	if err != nil || u.Host == "" || u.Scheme != "http" && u.Scheme != "https" {
		return nil, exit.Usagef("--url", "%q: http://host:port / https://host:port", base)
	}
	if trust == nil && u.Scheme == "https" { // reading the system's roots is slow
		trust, err = a.authorities()
		if err != nil {
			return nil, err
		}
	}
	transport := a.Machine.Transport
	if transport == nil {
		transport = client.Transport(trust)
	}
	return a.NewClient(base, &http.Client{Transport: listener{a, transport}}), nil
}

// authorities returns whom to trust for a node that is not pinned. With --ca-file, as with curl's --cacert, it is nobody else.
func (a *App) authorities() (*tls.Config, error) {
	if a.CAFile == "" {
		return trustAlso(a.Path("people.crt")), nil
	}
	pem, err := files.ReadText(a.CAFile)
	if err != nil {
		return nil, exit.Usagef("--ca-file", "%s", a.Reason(err))
	}
	pool := x509.NewCertPool()
	if !pool.AppendCertsFromPEM(pem) {
		return nil, exit.Usagef("--ca-file", "%s", a.T("tidak berisi sertifikat PEM", "holds no PEM certificate"))
	}
	return &tls.Config{RootCAs: pool, MinVersion: tls.VersionTLS12}, nil
}

// trustAlso takes the certificate in a file, if it is there, beside those that
// the system trusts.
func trustAlso(file string) *tls.Config {
	pem, err := os.ReadFile(file)
	if err != nil {
		return nil
	}
	pool, err := x509.SystemCertPool()
	if err != nil {
		pool = x509.NewCertPool()
	}
	pool.AppendCertsFromPEM(pem)
	return &tls.Config{RootCAs: pool, MinVersion: tls.VersionTLS12}
}

// UserClient is GuestClient with the token of whoever asks.
func (a *App) UserClient() (*client.Client, error) {
	c, err := a.GuestClient()
	if err != nil {
		return nil, err
	}
	c.Token, err = a.Token()
	a.caller = c
	return c, err
}

// StatusClient is the client for questions about the node itself. On the node's own machine
// nobody has to sign in for them: the node leaves a token in its data folder. That token
// is not used if the person named a token or a node.
func (a *App) StatusClient() (*client.Client, error) {
	c, err := a.UserClient()
	if c != nil && a.URL == "" && !a.NamesToken() {
		if b, err := files.ReadRegular(a.Path("status.token")); err == nil {
			c.Token = string(files.FirstLine(b))
			return c, nil
		}
	}
	return c, err
}

// Token finds the token: --token-file, $SERASI_TOKEN (the token itself, or its
// file), or the one that sign-in left in the data folder.
func (a *App) Token() (string, error) {
	path, env := a.TokenFile, os.Getenv("SERASI_TOKEN")
	switch {
	case path != "":
	case strings.HasPrefix(env, "srs_"):
		return env, nil
	case env != "":
		path = env
	default:
		b, err := a.storedToken()
		if err != nil {
			return "", &exit.Error{
				Code: exit.NotAllowed, Message: a.T("belum masuk", "not signed in"),
				Hint: a.T("Masuk: ", "Sign in: ") + a.CommandLine("sign-in", "--login", "LOGIN"), Cause: err,
			}
		}
		return string(files.FirstLine(b)), nil
	}
	b, err := a.Secret(path, "token-file", "")
	return string(b), err
}

// IsID reports whether s is one of the random ids: 32 hex digits.
func IsID(s string) bool {
	b, err := hex.DecodeString(s)
	return err == nil && len(b) == 16 && s == strings.ToLower(s)
}

// CheckIDPrefix refuses an argument that cannot be the start of an id.
func (a *App) CheckIDPrefix(name, ref string) error {
	if len(ref) < 4 || strings.Trim(ref, "0123456789abcdef") != "" {
		return exit.Usagef(name, "%q: %s", format.Plain(ref), a.T("id, atau sedikitnya 4 digit pertamanya", "an id, or at least its first 4 digits"))
	}
	return nil
}

// Convert copies a value into another type with the same JSON fields, such as an answer
// of the client into the type that a function of package server takes.
func Convert[T any](from any, err error) (to T, _ error) {
	if err != nil {
		return to, err
	}
	b, err := json.Marshal(from)
	if err == nil {
		err = json.Unmarshal(b, &to)
	}
	return to, err
}
