package cli

import (
	"crypto/tls"
	"strings"

	"serasi/cmd/serasi/internal/cli/files"
	"serasi/node/client"
)

// pinnedBy trusts the fingerprint that was read from file, or the one that file has now.
// The node may renew its certificate while a command runs.
func pinnedBy(file, fingerprint string) *tls.Config {
	trust := client.Pinned(fingerprint)
	verifyFirst := trust.VerifyConnection
	trust.VerifyConnection = func(s tls.ConnectionState) error {
		mismatch := verifyFirst(s)
		if mismatch == nil {
			return nil
		}
		text, err := files.ReadRegular(file)
		lines := strings.Fields(string(text))
		if err != nil || len(lines) != 2 {
			return mismatch
		}
		return client.Pinned(lines[1]).VerifyConnection(s)
	}
	return trust
}
