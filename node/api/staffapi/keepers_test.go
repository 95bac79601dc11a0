package staffapi_test

import (
	"context"
	"time"

	"serasi/node/api/staffapi"
	"serasi/node/cluster/health"
	"serasi/node/domain"
)

// keeping stands for the room, which needs a data folder and other balai.
type keeping struct{ choice health.KeeperChoice }

func (k *keeping) Keepers(context.Context, domain.Actor) (health.Keepers, error) {
	return health.Keepers{KeeperChoice: k.choice, Keyed: true, Keepers: []health.Keeper{{Balai: "GWA", Until: time.Now()}}}, nil
}

func (k *keeping) ChooseKeepers(ctx context.Context, by domain.Actor, choice health.KeeperChoice) (health.Keepers, error) {
	k.choice = choice
	return k.Keepers(ctx, by)
}

func (k *keeping) GiveUpNewer(context.Context, domain.Actor) error { return nil }

var _ = addRoom("keepers", func(w *world) staffapi.Calls { return staffapi.KeeperCalls(&keeping{}) }, everyKeeperCall)

func everyKeeperCall(w *world, do doer) {
	do(w, "head", "PUT", base+"/keepers", `{"chosen":["GWA"],"budgetMB":50}`, 200)
	do(w, "head", "GET", base+"/keepers", "", 200)
	do(w, "head", "POST", base+"/keepers/give-up", "", 204)
}
