package alert

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"net/smtp"
	"net/textproto"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
)

// signInRest is how long a refused secret is not tried again. Servers lock an account after a few
// failed sign-ins, and then the right password fails too.
const signInRest = time.Hour

// signInRefusal is the status with which a server refused the password or the token.
type signInRefusal int

func (r signInRefusal) Error() string {
	return fmt.Sprintf("the server refused the password or the token with status %d; the node tries again in an hour, or as soon as its file changes", int(r))
}

var errNoMechanism = errors.New("the server offers neither PLAIN nor LOGIN for signing in")

// A lockout is a secret that the server refused.
type lockout struct {
	err    error // nil: none was refused
	secret [sha256.Size]byte
	at     time.Time
}

// holds reports whether the secret must not be tried now.
func (l lockout) holds(secret [sha256.Size]byte, now time.Time) bool {
	return l.err != nil && l.secret == secret && domain.Elapsed(now, l.at) < signInRest
}

// digestOf tells the contents of a secret's file apart.
func digestOf(file string) [sha256.Size]byte {
	secret, _ := ReadSecret(file) // sending reports a file that cannot be used
	return sha256.Sum256([]byte(secret))
}

// signIn picks from the mechanisms that the relay lists, as RFC 4954 asks. The line is encrypted.
func signIn(client *smtp.Client, host, user, password string) error {
	_, list := client.Extension("AUTH")
	var err error
	switch offered := strings.Fields(strings.ToUpper(list)); {
	case slices.Contains(offered, "PLAIN"):
		err = client.Auth(smtp.PlainAuth("", user, password, host))
	case slices.Contains(offered, "LOGIN"):
		err = client.Auth(&loginAuth{answers: []string{user, password}})
	default:
		return errNoMechanism
	}
	if reply := new(textproto.Error); errors.As(err, &reply) && reply.Code >= 500 {
		return signInRefusal(reply.Code)
	}
	return err
}

// loginAuth is the mechanism LOGIN, which Exchange offers in place of PLAIN. Servers word their two
// questions differently, so only their order counts.
type loginAuth struct{ answers []string }

func (a *loginAuth) Start(server *smtp.ServerInfo) (string, []byte, error) {
	if !server.TLS {
		return "", nil, errNoTLS
	}
	return "LOGIN", nil, nil
}

func (a *loginAuth) Next(_ []byte, more bool) (answer []byte, err error) {
	switch {
	case !more:
		return nil, nil
	case len(a.answers) == 0:
		return nil, errors.New("the server asks for more than user and password")
	}
	answer, a.answers = []byte(a.answers[0]), a.answers[1:]
	return answer, nil
}
