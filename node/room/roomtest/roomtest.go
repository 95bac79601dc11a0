// Package roomtest builds a room.Base for a feature's unit tests: the real access checks and audit log over an
// in-memory store.
package roomtest

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/caseworktest"
	"serasi/node/room"
)

// Base is that of a balai in western Indonesia. Its ids count up, and differ from those of another balai.
func Base(balai casework.BalaiCode, store *caseworktest.Store, clock func() time.Time) room.Base {
	var ids atomic.Int64
	return room.Base{
		Guard: casework.Guard{Store: store, Gate: access.Gate{Clock: clock}, Trail: access.Trail{Clock: clock}},
		Balai: balai,
		Zone:  time.FixedZone("WIB", 7*3600),
		Clock: clock,
		NewID: func() string { return fmt.Sprintf("%016x%016x", []byte(balai), ids.Add(1)) },
		Shred: func(_ context.Context, owners ...string) error {
			store.Drop(func(k caseworktest.Key) bool { return slices.Contains(owners, k.Owner) })
			return nil
		},
		Log: slog.New(slog.DiscardHandler),
	}
}
