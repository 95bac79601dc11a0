package server

import (
	"errors"
	"os"
	"path/filepath"

	"serasi/node/cluster/alert"
	"serasi/node/domain"
	"serasi/node/platform/certs"
	"serasi/node/platform/vault"
	"serasi/node/server/datadir"
	"serasi/node/server/httpserver"
)

// CheckFiles returns all that is wrong with the files that cfg names. It opens
// nothing for writing and needs no node to be there. The error is Invalid.
func CheckFiles(cfg datadir.Config) error {
	var faults []domain.FieldError
	add := func(field string, err error) {
		if err != nil {
			faults = append(faults, domain.FieldErrors(unusable(field, err))...)
		}
	}
	if cfg.Certificate != "" {
		_, err := certs.LoadPair(cfg.Certificate, cfg.CertKey)
		add("certificate", err)
	}
	if cfg.Peers != "" {
		_, err := os.Stat(cfg.Peers)
		add("peers", err)
	}
	_, err := alert.ReadSecret(cfg.Alerts.PasswordFile)
	add("mail-password-file", err)
	add("public-certificate", httpserver.CheckPublicFiles(cfg.Public))
	_, err = alert.ReadSecret(cfg.Alerts.TokenFile)
	add("call-token-file", err)
	if cfg.TrustedAuthority != "" {
		_, err = cfg.Roots()
		add("trusted-authority", err)
	}
	// A key in a file is there once the node is; other kinds can only be asked
	// for by the node itself.
	if source, err := datadir.KeySource(cfg); err == nil && source.String() == vault.KindFile {
		if _, err := os.Stat(filepath.Join(cfg.Dir, "kek")); err == nil {
			_, err = source.Root()
			add("key", err)
		}
	}
	return domain.JoinFieldErrors(faults...)
}

func unusable(field string, err error) error {
	var path *os.PathError
	if errors.As(err, &path) {
		err = errors.New(path.Path + ": " + path.Err.Error())
	}
	return domain.JoinFieldErrors(domain.FieldError{Field: field, Words: "cannot be used: " + err.Error()})
}
