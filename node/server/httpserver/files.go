package httpserver

import (
	"bytes"
	"cmp"
	"crypto/tls"
	"time"

	"serasi/node/platform/certs"
)

// lookEvery is how often the ports look whether a certificate has changed or is due.
const lookEvery = 5 * time.Second

// pemFiles are a certificate and its key in files, which some other program may renew.
type pemFiles struct {
	certFile, keyFile string
	read              []byte // what both held when they were last good
	cert              *tls.Certificate
}

// readFiles returns nil if certFile is empty.
func readFiles(certFile, keyFile string) (*pemFiles, error) {
	if certFile == "" {
		return nil, nil
	}
	f := &pemFiles{certFile: certFile, keyFile: keyFile}
	if err := f.reread(); err != nil {
		return nil, err
	}
	return f, nil
}

// reread takes what the files hold now. After an error the last good pair stays: a renewal writes
// one file after the other.
func (f *pemFiles) reread() error {
	certPEM, err1 := certs.ReadPEM(f.certFile)
	keyPEM, err2 := certs.ReadPEM(f.keyFile)
	both := append(bytes.Clone(certPEM), keyPEM...)
	if err := cmp.Or(err1, err2); err != nil || f.cert != nil && bytes.Equal(both, f.read) {
		return err
	}
	cert, err := tls.X509KeyPair(certPEM, keyPEM)
	if err == nil {
		f.read, f.cert = both, &cert
	}
	return err
}

// A nag logs a fault that lasts only once.
type nag struct{ last string }

// isNew reports whether err is a fault, and another than at the last call.
func (n *nag) isNew(err error) bool {
	was := n.last
	if n.last = ""; err != nil {
		n.last = err.Error()
	}
	return err != nil && n.last != was
}
