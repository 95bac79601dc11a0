package main

import (
	"cmp"
	"os"

	"serasi/cmd/serasi/internal/host/rootkey"
)

// A script names a folder of its own for systemd's credentials, so that it writes nothing into this machine's /etc.
func init() { rootkey.CredentialDir = cmp.Or(os.Getenv("TEST_CREDSTORE"), rootkey.CredentialDir) }
