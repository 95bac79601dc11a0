package staffapi_test

import (
	"context"
	"time"

	"serasi/node/api/staffapi"
	"serasi/node/domain"
	"serasi/node/platform/access"
)

// replaced stands for a machine that was replaced, which takes a federation.
type replaced struct{}

func (replaced) LeftBehind(_ context.Context, _ domain.Actor, since domain.Day) (access.LeftBehind, error) {
	work := access.LeftWork{Acts: []string{"erase"}, Times: 1, Last: time.Now()}
	return access.LeftBehind{Replaced: true, At: time.Now(), Since: since, Items: []access.LeftWork{work}}, nil
}

var _ = addFeature("replaced", func(*world) staffapi.Calls { return staffapi.ReplacedCalls(replaced{}) }, func(w *world, do doer) {
	do(w, "head", "GET", base+"/node/replaced?since=2026-01-02", "", 200)
})
