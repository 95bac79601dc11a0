package api

import (
	"context"

	"serasi/node/casework"
	"serasi/node/health"
)

// RecoveryKeys manages the key that opens backups. Its methods ask for permission themselves.
type RecoveryKeys interface {
	RecoveryKey(ctx context.Context, by casework.Actor) (health.RecoveryKey, error)
	ProveRecoveryKey(ctx context.Context, by casework.Actor, proof health.RecoveryKeyProof) (health.RecoveryKey, error)
}

// RecoveryKeyCalls returns the calls about the recovery key.
func RecoveryKeyCalls(keys RecoveryKeys) Calls {
	return func(a *API) {
		r := a.chapter("node")
		r.get("/node/recovery-key", "getRecoveryKey", casework.ManageNode).does(
			"The fingerprint of the recovery key, when it was typed back from paper, and a challenge that only it decrypts",
			passActor(keys.RecoveryKey))
		r.post("/node/recovery-key/proof", "proveRecoveryKey", casework.ManageNode).does(
			"Hand in the challenge, decrypted with the key as it was typed back from paper",
			passBody(keys.ProveRecoveryKey))
	}
}
