package alert

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/smtp"
	"net/textproto"
	"strings"
	"time"

	"serasi/node/casework"
)

// A message is all that leaves the node. The gateway gets it as JSON.
type message struct {
	ID       string            `json:"id"` // the same at each try
	To       string            `json:"to"`
	Language casework.Language `json:"language"`
	Text     string            `json:"text"`

	subject string
}

var (
	urgentWords = casework.Label{
		ID: "Ada hal mendesak yang menunggu Anda di SERASI",
		EN: "Something urgent waits for you in SERASI",
	}
	againWords = casework.Label{
		ID: "Hal darurat masih menunggu Anda di SERASI",
		EN: "An emergency still waits for you in SERASI",
	}
	trialWords = casework.Label{
		ID: "Pesan uji: SERASI akan mengabari Anda di sini",
		EN: "Test message: SERASI will alert you here",
	}
	signInWords = casework.Label{ID: "Masuk di", EN: "Sign in at"}
)

var (
	errNoSecret = errors.New("the file with the secret cannot be used")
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
	case errors.As(err, &refused), errors.Is(err, errNoSecret), errors.Is(err, errNoTLS):
		return err.Error()
	case errors.As(err, &certificate):
		return "this machine does not trust the certificate of the server"
	}
	return "the server cannot be reached, or does not answer as expected"
}

// sendMail hands m to the relay.
func (c Config) sendMail(ctx context.Context, m message) error {
	relay, _ := parseRelay(c.Relay)
	line, err := new(net.Dialer).DialContext(ctx, "tcp", relay.Host)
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
	secure := &tls.Config{ServerName: host, RootCAs: c.Roots}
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
	return client, client.Auth(smtp.PlainAuth("", user, password, host))
}

// sendCall posts m to the gateway. It follows no redirect, so the token and the number go only
// where the operator said.
func (c Config) sendCall(ctx context.Context, m message) error {
	token, err := ReadSecret(c.TokenFile)
	if err != nil {
		return errNoSecret
	}
	body, err := json.Marshal(m)
	if err != nil {
		return err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, c.Gateway, bytes.NewReader(body))
	if err != nil {
		return err
	}
	req.Header.Set("Content-Type", "application/json")
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	transport := &http.Transport{TLSClientConfig: &tls.Config{RootCAs: c.Roots}, DisableKeepAlives: true}
	resp, err := transport.RoundTrip(req)
	if err != nil {
		return err
	}
	_ = resp.Body.Close() // only the status counts
	if resp.StatusCode/100 != 2 {
		return refusal(resp.StatusCode)
	}
	return nil
}
