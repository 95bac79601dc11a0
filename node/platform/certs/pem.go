package certs

import (
	"bytes"
	"crypto/tls"
	"os"

	"serasi/node/domain"
	"serasi/node/domain/input/textfile"
)

// derSequence is the first byte of a certificate or key in binary form.
const derSequence = 0x30

// ReadPEM returns the text of a file of certificates or of a key. An error names the file.
func ReadPEM(path string) ([]byte, error) {
	file, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	text, err := textfile.Decode(file)
	switch {
	case err == nil:
		return text, nil
	case bytes.HasPrefix(file, []byte{derSequence}):
		return nil, domain.Invalid.Because("%s is binary (DER or PFX); export it as PEM, which Windows calls Base-64", path)
	}
	return nil, domain.Invalid.Because("%s cannot be read as PEM: %s", path, err)
}

// LoadPair is tls.LoadX509KeyPair with ReadPEM.
func LoadPair(certFile, keyFile string) (tls.Certificate, error) {
	certPEM, err := ReadPEM(certFile)
	if err != nil {
		return tls.Certificate{}, err
	}
	keyPEM, err := ReadPEM(keyFile)
	if err != nil {
		return tls.Certificate{}, err
	}
	return tls.X509KeyPair(certPEM, keyPEM)
}
