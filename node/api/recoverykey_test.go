package api_test

import (
	"context"
	"time"

	"serasi/node/api"
	"serasi/node/casework"
	"serasi/node/health"
)

// recoveryKeys stands for package backup, which needs a data folder.
type recoveryKeys struct{}

func (recoveryKeys) RecoveryKey(context.Context, casework.Actor) (health.RecoveryKey, error) {
	return health.RecoveryKey{Fingerprint: "ab12", Challenge: []byte("age")}, nil
}

func (recoveryKeys) ProveRecoveryKey(context.Context, casework.Actor, health.RecoveryKeyProof) (health.RecoveryKey, error) {
	return health.RecoveryKey{Fingerprint: "ab12", TypedBack: time.Now()}, nil
}

var _ = addRoom("recovery key", func(*world) api.Calls { return api.RecoveryKeyCalls(recoveryKeys{}) }, func(w *world, do doer) {
	do(w, "sari", "GET", base+"/node/recovery-key", "", 200)
	do(w, "sari", "POST", base+"/node/recovery-key/proof", `{"answer":"YWdl"}`, 200)
})
