package web_test

import (
	"context"

	"serasi/node/casework"
	"serasi/node/health"
)

// unkept stands for a room that needs a data folder and other balai: the tests of whole nodes open its page.
type unkept struct{}

func (unkept) Keepers(context.Context, casework.Actor) (health.Keepers, error) {
	return health.Keepers{}, nil
}

func (unkept) ChooseKeepers(context.Context, casework.Actor, health.KeeperChoice) (health.Keepers, error) {
	return health.Keepers{}, nil
}

func (unkept) GiveUpNewer(context.Context, casework.Actor) error { return nil }
