package alert

import (
	"context"
	"errors"
	"io"
	"net"
	"net/url"
	"os"
	"strconv"
	"strings"
	"unicode"

	"serasi/node/domain"
	"serasi/node/domain/input/textfile"
	"serasi/node/platform/access"
)

// Settings say how messages leave the node. With the zero value none does.
type Settings struct {
	Relay        string // smtp://[user@]host:port for STARTTLS, or smtps://[user@]host:port
	From         string // the sender of mails
	PasswordFile string // of the user at the relay
	Gateway      string // URL that takes a POST for each call
	TokenFile    string // token for the gateway
	SignIn       string // URL at which people open the pages

	Ready  string // a ready Format of the gateway: serasi or fonnte; empty: serasi
	Format        // each part that is set replaces that of the ready one

	MailDialer Dialer // for tests in virtual time; nil: the machine's network
}

// A Dialer opens connections.
type Dialer interface {
	DialContext(ctx context.Context, network, addr string) (net.Conn, error)
}

// FieldErrors returns all that is wrong with s, by the names of the settings. No fault repeats a
// value, because somebody may have typed a password into it.
func (s Settings) FieldErrors() (faults []domain.FieldError) {
	fault := func(field, words string) { faults = append(faults, domain.FieldError{Field: field, Words: words}) }
	relay, ok := parseRelay(s.Relay)
	switch {
	case s.Relay == "" && s.From+s.PasswordFile != "":
		fault("mail-relay", "is missing")
	case s.Relay == "":
	case !ok:
		fault("mail-relay", "must be smtp://[user@]host:port or smtps://[user@]host:port, without a password")
	case (relay.User.Username() == "") != (s.PasswordFile == ""):
		fault("mail-password-file", "goes together with a user in mail-relay")
	}
	if s.Relay != "" && !access.IsMailAddress(s.From) {
		fault("mail-from", "must be one mail address, such as nama@example.org")
	}
	for _, at := range []struct {
		name, url string
		needed    bool
	}{{"call-gateway", s.Gateway, s.TokenFile != ""}, {"sign-in-url", s.SignIn, s.Relay+s.Gateway != ""}} {
		switch {
		case at.url == "" && at.needed:
			fault(at.name, "is missing")
		case at.url != "" && !isSafeURL(at.url):
			fault(at.name, "must be an https:// address without a password or a query; plain http is only for this machine")
		}
	}
	return append(faults, s.formatFaults()...)
}

// parseServer reads a URL that names a host and has no query, where secrets usually stand.
func parseServer(text string) (u *url.URL, ok bool) {
	u, err := url.Parse(text)
	if err != nil || u.Hostname() == "" || strings.ContainsAny(text, "?# ") {
		return nil, false
	}
	port, err := strconv.ParseUint(u.Port(), 10, 16)
	return u, u.Port() == "" || err == nil && port > 0
}

func parseRelay(text string) (u *url.URL, ok bool) {
	if u, ok = parseServer(text); !ok {
		return nil, false
	}
	_, password := u.User.Password()
	return u, (u.Scheme == "smtp" || u.Scheme == "smtps") && u.Port() != "" && u.Path == "" && !password
}

func isSafeURL(text string) bool {
	u, ok := parseServer(text)
	return ok && u.User == nil && (u.Scheme == "https" || u.Scheme == "http" && isThisMachine(u.Hostname()))
}

func isThisMachine(host string) bool {
	return host == "localhost" || host == "127.0.0.1" || net.IPv6loopback.Equal(net.ParseIP(host))
}

const maxSecret = 4096

// ReadSecret returns the one line of a file, or "" if path is empty. The sender reads it for each
// message, so a new secret needs no restart.
func ReadSecret(path string) (string, error) {
	if path == "" {
		return "", nil
	}
	f, err := os.Open(path)
	if err != nil {
		return "", err
	}
	raw, err := io.ReadAll(io.LimitReader(f, maxSecret+1))
	if err = errors.Join(err, f.Close()); err != nil {
		return "", err
	}
	text, err := textfile.Decode(raw)
	if err != nil {
		return "", err
	}
	secret := strings.TrimRight(string(text), "\r\n")
	if secret == "" || len(raw) > maxSecret || strings.ContainsFunc(secret, unicode.IsControl) {
		return "", errors.New("the file must hold one line with the secret")
	}
	return secret, nil
}
