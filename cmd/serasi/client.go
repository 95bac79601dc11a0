package main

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

	"serasi/node/client"
)

// runFunc is what cobra runs for a verb.
type runFunc = func(cmd *cobra.Command, args []string) error

// An action is the work of a verb at a running node, on the verb's arguments or on the
// record that they name.
type action[T any] func(ctx context.Context, c *client.Client, subject T) error

func (a *app) asGuest(do action[[]string]) runFunc  { return connected(a.node, do) }
func (a *app) asUser(do action[[]string]) runFunc   { return connected(a.signedIn, do) }
func (a *app) asReader(do action[[]string]) runFunc { return connected(a.reader, do) }

func connected(connect func() (*client.Client, error), do action[[]string]) runFunc {
	return func(cmd *cobra.Command, args []string) error {
		c, err := connect()
		if err != nil {
			return err
		}
		return do(cmd.Context(), c, args)
	}
}

// onRecord runs do on the record that find returns for the first argument.
func onRecord[T any](a *app, find func(context.Context, *client.Client, string) (T, error), do action[T]) runFunc {
	return a.asUser(func(ctx context.Context, c *client.Client, args []string) error {
		record, err := find(ctx, c, args[0])
		if err != nil {
			return err
		}
		return do(ctx, c, record)
	})
}

// newClient returns a client whose errors are failures in the language of a.
func (a *app) newClient(base string, via *http.Client) *client.Client {
	base = strings.TrimRight(base, "/")
	wrap := func(err error) error { return a.callFailure(base, err) }
	return &client.Client{URL: base, Language: a.lang, HTTP: via, WrapError: wrap}
}

// node is the client of the node that --url or the data folder names.
func (a *app) node() (*client.Client, error) {
	base, trust := a.url, (*tls.Config)(nil)
	if base == "" {
		b, err := readPlain(a.file("people.url"))
		if errors.Is(err, fs.ErrPermission) {
			return nil, &failure{
				code:  exitNotAllowed,
				words: reason(err),
				hint:  a.t("Jalankan sebagai root: ", "Run it as root: ") + a.asRoot(),
				cause: err,
			}
		}
		if err != nil {
			return nil, &failure{
				code:  exitUnreachable,
				words: fmt.Sprintf(a.t("tidak ada simpul yang berjalan di folder %s", "no node runs in the folder %s"), a.dir),
				hint:  a.t("Hidupkan: ", "Start it: ") + a.command("run") + a.t(", atau beri --url", ", or give --url"),
				cause: err,
			}
		}
		lines := strings.Fields(string(b))
		if len(lines) == 2 {
			trust = client.Pinned(lines[1])
		}
		base = cmp.Or(lines...)
	}
	u, err := url.Parse(base)
	if err != nil || u.Host == "" || u.Scheme != "http" && u.Scheme != "https" {
		return nil, usage("--url", "%q: http://host:port / https://host:port", base)
	}
	if trust == nil && u.Scheme == "https" { // reading the system's roots is slow
		trust = trustAlso(a.file("people.crt"))
	}
	return a.newClient(base, &http.Client{Transport: client.Transport(trust)}), nil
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

// signedIn is node with the token of whoever asks.
func (a *app) signedIn() (*client.Client, error) {
	c, err := a.node()
	if err != nil {
		return nil, err
	}
	c.Token, err = a.bearer()
	a.caller = c
	return c, err
}

// reader is the client for questions about the node itself. On the node's own machine
// nobody has to sign in for them: the node leaves a token in its data folder. That token
// is not used if the person named a token or a node.
func (a *app) reader() (*client.Client, error) {
	c, err := a.signedIn()
	if c != nil && a.url == "" && !a.namesToken() {
		if b, err := readPlain(a.file("status.token")); err == nil {
			c.Token = string(firstLine(b))
			return c, nil
		}
	}
	return c, err
}

// bearer finds the token: --token-file, $SERASI_TOKEN (the token itself, or its
// file), or the one that sign-in left in the data folder.
func (a *app) bearer() (string, error) {
	path, env := a.tokenFile, os.Getenv("SERASI_TOKEN")
	switch {
	case path != "":
	case strings.HasPrefix(env, "srs_"):
		return env, nil
	case env != "":
		path = env
	default:
		b, err := a.storedToken()
		if err != nil {
			return "", &failure{
				code: exitNotAllowed, words: a.t("belum masuk", "not signed in"),
				hint: a.t("Masuk: ", "Sign in: ") + a.command("sign-in", "--login", "LOGIN"), cause: err,
			}
		}
		return string(firstLine(b)), nil
	}
	b, err := a.secret(path, "token-file", "")
	return string(b), err
}

// isID reports whether s is one of the random ids: 32 hex digits.
func isID(s string) bool {
	b, err := hex.DecodeString(s)
	return err == nil && len(b) == 16 && s == strings.ToLower(s)
}

// checkIDPrefix refuses an argument that cannot be the start of an id.
func (a *app) checkIDPrefix(name, ref string) error {
	if len(ref) < 4 || strings.Trim(ref, "0123456789abcdef") != "" {
		return usage(name, "%q: %s", plainText(ref), a.t("id, atau sedikitnya 4 digit pertamanya", "an id, or at least its first 4 digits"))
	}
	return nil
}

// convert copies a value into another type with the same JSON fields, such as an answer
// of the client into the type that a function of package node takes.
func convert[T any](from any, err error) (to T, _ error) {
	if err != nil {
		return to, err
	}
	b, err := json.Marshal(from)
	if err == nil {
		err = json.Unmarshal(b, &to)
	}
	return to, err
}
