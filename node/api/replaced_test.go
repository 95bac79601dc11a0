package api_test

import (
	"context"
	"time"

	"serasi/node/access"
	"serasi/node/api"
	"serasi/node/casework"
)

// replaced stands for a machine that was replaced, which takes a federation.
type replaced struct{}

func (replaced) LeftBehind(_ context.Context, _ casework.Actor, since casework.Day) (access.LeftBehind, error) {
	work := access.LeftWork{Acts: []string{"erase"}, Times: 1, Last: time.Now()}
	return access.LeftBehind{Replaced: true, At: time.Now(), Since: since, Items: []access.LeftWork{work}}, nil
}

var _ = addRoom("replaced", func(*world) api.Calls { return api.ReplacedCalls(replaced{}) }, func(w *world, do doer) {
	do(w, "head", "GET", base+"/node/replaced?since=2026-01-02", "", 200)
})
