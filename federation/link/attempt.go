package link

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net"
	"slices"
	"syscall"
)

// An Outcome is how a dial of one address failed.
type Outcome string

// The outcomes.
const (
	Silence       Outcome = "silence"        // no answer to TCP
	Refused       Outcome = "refused"        // a machine answered that nothing listens
	NoRoute       Outcome = "no-route"       // this machine has no way there, as from IPv6 to IPv4
	UnknownName   Outcome = "unknown-name"   // DNS gave no address
	ProxyFailed   Outcome = "proxy-failed"   // the web proxy did not connect
	HandshakeHung Outcome = "handshake-hung" // TCP connected, and TLS did not finish
	NotTheMember  Outcome = "not-the-member" // whoever answered hung up, or is somebody else
	UnknownKey    Outcome = "unknown-key"    // it has the member's name, and a key that this node does not know
	KeyRefused    Outcome = "key-refused"    // the member refused the key of this node
)

// An Attempt is a failed dial of one address.
type Attempt struct {
	Addr    string // empty if a key was refused through a relay
	Outcome Outcome
}

type attemptError struct {
	error
	attempt Attempt
}

func (e *attemptError) Unwrap() error { return e.error }

// withAttempt adds to the error of a direct path what it met.
func (w path) withAttempt(err error, connected bool) error {
	switch {
	case err == nil, w.addr == "", errors.Is(err, context.Canceled):
		return err
	case connected:
		return &attemptError{err, Attempt{w.addr, handshakeOutcome(err)}}
	case w.proxy:
		return &attemptError{err, Attempt{w.addr, ProxyFailed}}
	}
	return &attemptError{err, Attempt{w.addr, connectOutcome(err)}}
}

func connectOutcome(err error) Outcome {
	var dns *net.DNSError
	switch {
	case errors.As(err, &dns):
		return UnknownName
	case errors.Is(err, syscall.ECONNREFUSED):
		return Refused
	case errors.Is(err, syscall.ENETUNREACH), errors.Is(err, syscall.EADDRNOTAVAIL):
		return NoRoute
	}
	return Silence
}

func handshakeOutcome(err error) Outcome {
	var certificate *tls.CertificateVerificationError
	var otherName x509.HostnameError
	switch {
	case errors.Is(err, errSlow):
		return HandshakeHung
	case errors.As(err, &certificate) && !errors.As(err, &otherName):
		return UnknownKey
	}
	return NotTheMember
}

// AttemptsIn returns what the dials behind an error met at each address.
func AttemptsIn(err error) (all []Attempt) {
	switch e := err.(type) { //nolint:errorlint // it walks the whole tree, where errors.As stops at the first
	case *attemptError:
		return []Attempt{e.attempt}
	case interface{ Unwrap() error }:
		return AttemptsIn(e.Unwrap())
	case interface{ Unwrap() []error }:
		for _, one := range e.Unwrap() {
			all = append(all, AttemptsIn(one)...)
		}
	}
	return all
}

// LastAttempts says how the last dial of a member failed. It is empty if that dial worked.
func (e *Endpoint) LastAttempts(id string) []Attempt {
	failed := e.routes.get(id).attempts
	if addr, refuses := e.refusing.Load(id); refuses && len(failed) == 0 {
		return []Attempt{{addr.(string), KeyRefused}}
	}
	return slices.Clone(failed)
}
