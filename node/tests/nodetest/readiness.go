package nodetest

import (
	"net/http"

	"serasi/node/cluster/health"
	"serasi/node/platform/recoverykey"
)

// TypeKeyBack proves that the recovery key of a backup is at hand, as serasi recovery check does.
func (b *Balai) TypeKeyBack(s Saved) {
	b.c.T.Helper()
	var key health.RecoveryKey
	b.Must("admin", http.MethodGet, "/node/recovery-key", nil, &key)
	answer, err := recoverykey.Unseal(s.identity, key.Challenge)
	b.require("answer the challenge of the recovery key", err)
	b.Must("admin", http.MethodPost, "/node/recovery-key/proof", health.RecoveryKeyProof{Answer: answer}, nil)
}
