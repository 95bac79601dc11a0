// Package certs provides the root certificates for a node's outgoing TLS connections, and the local certificate
// authority that a balai's phones trust.
package certs

import (
	"crypto/x509"
	"errors"

	"golang.org/x/crypto/x509roots/fallback/bundle"
)

// Roots returns the authorities that the machine trusts, and those in a PEM file unless its name
// is empty. A machine that has none, such as the container, gets Mozilla's list from the program.
func Roots(file string) (*x509.CertPool, error) {
	pool, err := x509.SystemCertPool()
	if err != nil || pool.Equal(x509.NewCertPool()) {
		pool = builtInRoots()
	}
	if file == "" {
		return pool, nil
	}
	text, err := ReadPEM(file)
	if err != nil {
		return nil, err
	}
	if !pool.AppendCertsFromPEM(text) {
		return nil, errors.New("the file holds no certificate in PEM")
	}
	return pool, nil
}

// builtInRoots reads the list when it is needed. Package fallback would do so at each start of
// the program, also for a command that dials nobody.
func builtInRoots() *x509.CertPool {
	pool := x509.NewCertPool()
	for root := range bundle.Roots() {
		if cert, err := x509.ParseCertificate(root.Certificate); err == nil {
			pool.AddCertWithConstraint(cert, root.Constraint)
		}
	}
	return pool
}
