package staffapi_test

import (
	"context"
	"time"

	"serasi/node/api/staffapi"
	"serasi/node/cluster/health"
	"serasi/node/domain"
)

// recoveryKeys stands for package backup, which needs a data folder.
type recoveryKeys struct{}

func (recoveryKeys) RecoveryKey(context.Context, domain.Actor) (health.RecoveryKey, error) {
	return health.RecoveryKey{Fingerprint: "ab12", Challenge: []byte("age")}, nil
}

func (recoveryKeys) ProveRecoveryKey(context.Context, domain.Actor, health.RecoveryKeyProof) (health.RecoveryKey, error) {
	return health.RecoveryKey{Fingerprint: "ab12", TypedBack: time.Now()}, nil
}

var _ = addFeature("recovery key", func(*world) staffapi.Calls { return staffapi.RecoveryKeyCalls(recoveryKeys{}) },
	func(w *world, do doer) {
		do(w, "sari", "GET", base+"/node/recovery-key", "", 200)
		do(w, "sari", "POST", base+"/node/recovery-key/proof", `{"answer":"YWdl"}`, 200)
	})
