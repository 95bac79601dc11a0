package alert

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/smtp"
	"net/textproto"
	"strings"
	"time"

	"serasi/node/domain"
)

// A message is all that leaves the node.
type message struct {
	ID       string // the same at each try
	To       string
	Language domain.Language
	Text     string

	subject string
}

var (
	urgentWords = domain.Label{
		ID: "Ada hal mendesak yang menunggu Anda di SERASI",
		EN: "Something urgent waits for you in SERASI",
	}
	againWords = domain.Label{
		ID: "Hal darurat masih menunggu Anda di SERASI",
		EN: "An emergency still waits for you in SERASI",
	}
	trialWords = domain.Label{
		ID: "Pesan uji: SERASI akan mengirim notifikasi ke sini",
		EN: "Test message: SERASI will alert you here",
	}
	signInWords = domain.Label{ID: "Masuk di", EN: "Sign in at"}
)

var (
	errNoSecret = errors.New("the file with the secret cannot be used")
	errNoRoots  = errors.New("the file of trusted-authority cannot be used")
	errNoTLS    = errors.New("the server offers no encryption")
)

// refusal is the status with which a server refused a message.
type refusal int

func (r refusal) Error() string { return fmt.Sprintf("the server refused with status %d", int(r)) }

// causeOf says why a message did not leave, in words of our own. Those of a server or a library may
// repeat an address or a secret, and the cause goes into the log and the support bundle.
func causeOf(err error) string {
	var reply *textproto.Error
	var refused refusal
	var certificate *tls.CertificateVerificationError
	switch {
	case errors.As(err, &reply):
		return refusal(reply.Code).Error()
	case errors.As(err, &refused), errors.As(err, new(signInRefusal)),
		errors.Is(err, errNoSecret), errors.Is(err, errNoRoots), errors.Is(err, errNoTLS), errors.Is(err, errNoMechanism), errors.Is(err, errNotTaken):
		return err.Error()
	case errors.As(err, &certificate):
		return "this machine does not trust the certificate of the server"
	}
	return "the server cannot be reached, or does not answer as expected"
}

// sendMail hands m to the relay.
func (c Config) sendMail(ctx context.Context, m message) error {
	relay, _ := parseRelay(c.Relay)
	line, err := cmp.Or[Dialer](c.MailDialer, new(net.Dialer)).DialContext(ctx, "tcp", relay.Host)
	if err != nil {
		return err
	}
	hangUp := func() { _ = line.Close() }
	defer hangUp()
	defer context.AfterFunc(ctx, hangUp)() // package smtp knows no deadline
	client, err := c.greetRelay(line)
	if err != nil {
		return err
	}
	if err := client.Mail(c.From); err != nil {
		return err
	}
	if err := client.Rcpt(m.To); err != nil {
		return err
	}
	body, err := client.Data()
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(body, mailFormat, c.From, m.To, m.subject, c.Clock().Format(time.RFC1123Z), m.ID, c.domain(), m.Text)
	if err = errors.Join(err, body.Close()); err != nil {
		return err
	}
	_ = client.Quit() // the relay has the mail: a failure now must not send it again
	return nil
}

const mailFormat = `From: SERASI <%s>
To: <%s>
Subject: %s
Date: %s
Message-ID: <%s@%s>
Auto-Submitted: auto-generated
MIME-Version: 1.0
Content-Type: text/plain; charset=utf-8

%s
`

func (c Config) domain() string { return c.From[strings.LastIndex(c.From, "@")+1:] }

// greetRelay encrypts the line and signs in. Only a relay on this machine that asks for no password
// is used without encryption: such a relay seldom has a certificate for "localhost".
func (c Config) greetRelay(line net.Conn) (*smtp.Client, error) {
	relay, _ := parseRelay(c.Relay)
	host, user := relay.Hostname(), relay.User.Username()
	roots, err := c.Roots()
	if err != nil {
		return nil, errNoRoots
	}
	secure := &tls.Config{ServerName: host, RootCAs: roots}
	if relay.Scheme == "smtps" {
		line = tls.Client(line, secure)
	}
	client, err := smtp.NewClient(line, host)
	if err != nil {
		return nil, err
	}
	if err := client.Hello(c.domain()); err != nil {
		return nil, err
	}
	if relay.Scheme == "smtp" && (user != "" || !isThisMachine(host)) {
		if offered, _ := client.Extension("STARTTLS"); !offered {
			return nil, errNoTLS
		}
		if err := client.StartTLS(secure); err != nil {
			return nil, err
		}
	}
	if user == "" {
		return client, nil
	}
	password, err := ReadSecret(c.PasswordFile)
	if err != nil {
		return nil, errNoSecret
	}
	return client, signIn(client, host, user, password)
}
