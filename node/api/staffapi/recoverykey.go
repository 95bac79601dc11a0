package staffapi

import (
	"context"

	"serasi/node/cluster/health"
	"serasi/node/domain"
)

// RecoveryKeys manages the key that opens backups. Its methods ask for permission themselves.
type RecoveryKeys interface {
	RecoveryKey(ctx context.Context, by domain.Actor) (health.RecoveryKey, error)
	ProveRecoveryKey(ctx context.Context, by domain.Actor, proof health.RecoveryKeyProof) (health.RecoveryKey, error)
}

// RecoveryKeyCalls returns the calls about the recovery key.
func RecoveryKeyCalls(keys RecoveryKeys) Calls {
	return func(a *API) {
		r := a.chapter("node")
		r.get("/node/recovery-key", "getRecoveryKey", domain.ManageNode).does(
			"The fingerprint of the recovery key, when it was typed back from paper, and a challenge that only it decrypts",
			passActor(keys.RecoveryKey))
		r.post("/node/recovery-key/proof", "proveRecoveryKey", domain.ManageNode).does(
			"Hand in the challenge, decrypted with the key as it was typed back from paper",
			passBody(keys.ProveRecoveryKey))
	}
}
