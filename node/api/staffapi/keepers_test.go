package staffapi_test

import (
	"context"
	"time"

	"serasi/node/api/staffapi"
	"serasi/node/cluster/health"
	"serasi/node/domain"
)

// keeping stands for the feature, which needs a data folder and other balai.
type keeping struct{ choice health.BackupPeerChoice }

func (k *keeping) BackupPeers(context.Context, domain.Actor) (health.BackupPeerStatus, error) {
	return health.BackupPeerStatus{BackupPeerChoice: k.choice, Keyed: true,
		BackupPeers: []health.BackupPeer{{Balai: "GWA", Until: time.Now()}}}, nil
}

func (k *keeping) ChooseBackupPeers(ctx context.Context, by domain.Actor, choice health.BackupPeerChoice) (health.BackupPeerStatus, error) {
	k.choice = choice
	return k.BackupPeers(ctx, by)
}

func (k *keeping) GiveUpNewer(context.Context, domain.Actor) error { return nil }

var _ = addFeature("keepers", func(w *world) staffapi.Calls { return staffapi.BackupPeerCalls(&keeping{}) }, everyBackupPeerCall)

func everyBackupPeerCall(w *world, do doer) {
	do(w, "head", "PUT", base+"/keepers", `{"chosen":["GWA"],"budgetMB":50}`, 200)
	do(w, "head", "GET", base+"/keepers", "", 200)
	do(w, "head", "POST", base+"/keepers/give-up", "", 204)
}
