package httpserver

import (
	"cmp"
	"context"
	"crypto"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"golang.org/x/crypto/acme"

	"serasi/node/domain/data/stored"
	"serasi/node/platform/certs"
	"serasi/node/platform/loop"
	"serasi/node/server/datadir"
)

const (
	acmeTimeout = 3 * time.Minute
	// Let's Encrypt takes five failed proofs an hour. Each rest is twice as long as the last.
	firstACMERest   = 10 * time.Minute
	longestACMERest = 4 * time.Hour
	caaEvery        = 5 * time.Minute
)

var acmeRow = stored.Setting[acmeState]{ID: "acme"}

// acmeState is one sealed row. The account comes back with a restore, so a CAA record that names it goes on.
type acmeState struct {
	Directory  string   `json:"directory"`
	AccountKey []byte   `json:"accountKey,omitempty"`
	Account    string   `json:"account,omitempty"`
	Issuers    []string `json:"issuers,omitempty"`

	Name        string     `json:"name"`
	Certificate certs.Pair `json:"certificate,omitzero"`
	Bound       bool       `json:"bound,omitempty"` // at the last look, CAA bound the name to the account
}

// An acmeKeeper gets and renews the certificate of the public port, and proves the name on that port
// itself (TLS-ALPN-01). Package acme speaks the protocol; this type only decides when to order.
//
// Package autocert would decide that too, but not as a node needs it. It drops the error of a renewal and the
// authority's reason for a failed proof, so the operator would learn of either from visitors. Its renewal cannot be
// stopped, and would go on after the node or the passage has closed. And a stranger's handshake makes it order, again
// each minute, which spends the five failed proofs that Let's Encrypt takes in an hour.
type acmeKeeper struct {
	folder    *datadir.Folder
	state     atomic.Pointer[acmeState]
	cert      atomic.Pointer[tls.Certificate]
	challenge atomic.Pointer[tls.Certificate] // while the authority may ask for it
	failure   atomic.Pointer[string]          // of the last try; nil if it worked
}

// load reads the stored row, as far as it fits the settings.
func (k *acmeKeeper) load() {
	cfg := k.folder.Config.Public
	var s acmeState
	if cfg.ACME != "" {
		if err := k.folder.Setting(acmeRow, &s); err != nil {
			k.folder.Log.Error("the ACME account cannot be read; the node makes a new one", "err", err)
		}
	}
	if s.Directory != cfg.ACME {
		s = acmeState{Directory: cfg.ACME}
	}
	if s.Name != cfg.Name() {
		s.Name, s.Certificate, s.Bound = cfg.Name(), certs.Pair{}, false
	}
	k.take(s)
}

func (k *acmeKeeper) take(s acmeState) {
	cert, _ := s.Certificate.TLS() // nil if there is none
	k.cert.Store(cert)
	k.state.Store(&s)
}

// keep uses s even if it cannot be stored: an authority gives only a few certificates a week.
func (k *acmeKeeper) keep(ctx context.Context, s acmeState) error {
	k.take(s)
	return k.folder.SaveSetting(context.WithoutCancel(ctx), acmeRow, s)
}

// run works until ctx ends. It orders only while the authority could reach the port.
func (k *acmeKeeper) run(ctx context.Context, look time.Duration, reachable func() bool) {
	var nextTry, nextCAA time.Time
	rest := firstACMERest
	after := func(d time.Duration) time.Time {
		return time.Now().Add(cmp.Or(k.folder.Config.Tuning.RetryAtMost, d))
	}
	for range loop.Every(ctx, look, nil) {
		switch order := reachable() && k.due(); {
		case !order && k.state.Load().Account != "":
			k.note(ctx, nil)
		case time.Now().After(nextTry):
			err := k.try(ctx, order)
			if k.note(ctx, err); err != nil {
				nextTry, rest = after(rest), min(2*rest, longestACMERest)
			} else if rest = firstACMERest; order && k.due() { // the clock is far ahead, and an authority gives few a week
				nextTry = after(48 * time.Hour)
			}
		}
		if k.folder.Config.Public.Relay != "" && k.state.Load().Account != "" && time.Now().After(nextCAA) {
			k.lookAtCAA(ctx)
			nextCAA = after(caaEvery)
		}
	}
}

// due is false for a certificate that has not begun: then the clock here is behind.
func (k *acmeKeeper) due() bool {
	cert, now := k.cert.Load(), k.folder.Clock()
	return cert == nil || now.After(cert.Leaf.NotBefore) && !certs.Fresh(cert.Leaf, now)
}

func (k *acmeKeeper) note(ctx context.Context, err error) {
	if err == nil || ctx.Err() != nil {
		k.failure.Store(nil)
		return
	}
	k.folder.Log.Warn("ACME gave no certificate for the public port", "err", err)
	k.failure.Store(new(acmeCause(err)))
}

// acmeCause leaves the details to the log.
func acmeCause(err error) string {
	var problem *acme.Error
	var proof *acme.AuthorizationError
	var untrusted *tls.CertificateVerificationError
	if errors.As(err, &proof) {
		err = errors.Join(proof.Errors...)
	}
	switch {
	case errors.As(err, &problem):
		return fmt.Sprintf("the authority refused, with the reason %s", strings.TrimPrefix(problem.ProblemType, "urn:ietf:params:acme:error:"))
	case errors.As(err, &untrusted):
		return "this machine does not trust the certificate of the server"
	}
	return "the server cannot be reached, or does not answer as expected"
}

// try makes the account if there is none, and orders a certificate if one is due.
func (k *acmeKeeper) try(ctx context.Context, due bool) error {
	ctx, cancel := context.WithTimeout(ctx, acmeTimeout)
	defer cancel()
	client, err := k.client(ctx)
	if err == nil && client.KID == "" {
		err = k.register(ctx, client)
	}
	if err != nil || !due {
		return err
	}
	s := *k.state.Load()
	pair, err := k.order(ctx, client, s.Name)
	if problem := new(acme.Error); errors.As(err, &problem) && strings.HasSuffix(problem.ProblemType, ":accountDoesNotExist") {
		s.Account, s.Bound = "", false
		keepErr := k.keep(ctx, s)
		return errors.Join(err, keepErr)
	}
	if err != nil {
		return err
	}
	s.Certificate = pair
	return k.keep(ctx, s)
}

func (k *acmeKeeper) client(ctx context.Context) (_ *acme.Client, err error) {
	s := *k.state.Load()
	if s.AccountKey == nil {
		if _, s.AccountKey, err = certs.NewKey(); err != nil {
			return nil, err
		}
		if err := k.keep(ctx, s); err != nil {
			return nil, err
		}
	}
	parsed, err1 := x509.ParsePKCS8PrivateKey(s.AccountKey)
	roots, err2 := k.folder.Config.Roots()
	key, _ := parsed.(crypto.Signer)
	transport := &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}, DialContext: k.folder.Config.DialWeb, DisableKeepAlives: true}
	return &acme.Client{
		Key: key, KID: acme.KeyID(s.Account), DirectoryURL: s.Directory, UserAgent: "serasi", HTTPClient: &http.Client{Transport: transport},
	}, errors.Join(err1, err2)
}

func (k *acmeKeeper) register(ctx context.Context, client *acme.Client) error {
	cfg := k.folder.Config.Public
	directory, err := client.Discover(ctx)
	if err != nil {
		return err
	}
	account := new(acme.Account)
	if cfg.ACMEMail != "" {
		account.Contact = []string{"mailto:" + cfg.ACMEMail}
	}
	_, err = client.Register(ctx, account, func(string) bool { return cfg.ACMETerms })
	if err != nil && !errors.Is(err, acme.ErrAccountAlreadyExists) {
		return err
	}
	s := *k.state.Load()
	s.Account, s.Issuers = string(client.KID), directory.CAA
	if at, err := url.Parse(s.Directory); err == nil && len(s.Issuers) == 0 { // it does not say by which name it knows itself
		s.Issuers = []string{at.Hostname()}
	}
	return k.keep(ctx, s)
}

func (k *acmeKeeper) order(ctx context.Context, client *acme.Client, name string) (pair certs.Pair, err error) {
	order, err := client.AuthorizeOrder(ctx, acme.DomainIDs(name))
	if err != nil {
		return pair, err
	}
	for _, at := range order.AuthzURLs {
		if err := k.prove(ctx, client, at, name); err != nil {
			return pair, err
		}
	}
	if _, err := client.WaitOrder(ctx, order.URI); err != nil {
		return pair, err
	}
	key, stored, err := certs.NewKey()
	if err != nil {
		return pair, err
	}
	request, err := x509.CreateCertificateRequest(rand.Reader, &x509.CertificateRequest{DNSNames: []string{name}}, key)
	if err != nil {
		return pair, err
	}
	pair.Key = stored
	if pair.Chain, _, err = client.CreateCertFromOrder(ctx, order, request, true); err != nil {
		return pair, err
	}
	cert, err := pair.TLS()
	if err == nil && (cert.Leaf.VerifyHostname(name) != nil || !key.PublicKey.Equal(cert.Leaf.PublicKey)) {
		err = errors.New("the authority gave a certificate for another name or key")
	}
	return pair, err
}

// prove shows the authority that this port answers for the name.
func (k *acmeKeeper) prove(ctx context.Context, client *acme.Client, at, name string) error {
	asked, err := client.GetAuthorization(ctx, at)
	if err != nil || asked.Status == acme.StatusValid {
		return err
	}
	i := slices.IndexFunc(asked.Challenges, func(c *acme.Challenge) bool { return c.Type == "tls-alpn-01" })
	if i < 0 {
		return errors.New("the authority does not offer the challenge tls-alpn-01")
	}
	cert, err := client.TLSALPN01ChallengeCert(asked.Challenges[i].Token, name)
	if err != nil {
		return err
	}
	k.challenge.Store(&cert)
	defer k.challenge.Store(nil)
	if _, err = client.Accept(ctx, asked.Challenges[i]); err == nil {
		_, err = client.WaitAuthorization(ctx, at)
	}
	return err
}

// binding is the record that the name needs; ok is false while there is no account.
func (k *acmeKeeper) binding() (b binding, ok bool) {
	s := k.state.Load()
	return binding{s.Name, s.Account, s.Issuers}, s.Account != ""
}

// lookAtCAA changes nothing if the DNS does not answer.
func (k *acmeKeeper) lookAtCAA(ctx context.Context) {
	b, _ := k.binding()
	s := *k.state.Load()
	bound, err := b.holds(ctx, k.folder.Config.Public.Resolver)
	if err == nil && bound != s.Bound {
		s.Bound = bound
		k.folder.Log.Info("the CAA record of the public name has changed", "binds it to this node", bound)
		err = k.keep(ctx, s)
	}
	if err != nil && ctx.Err() == nil {
		k.folder.Log.Warn("the CAA record of the public name could not be looked at", "err", err)
	}
}
