// Package roomtest is the fixture for a feature's unit tests: a balai with the real access check and audit trail over an
// in-memory store.
package roomtest

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/caseworktest"
	"serasi/node/casework/table"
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

// FormOneUnit stores what the first account of a new balai does: supervisors without a unit oversee the cases without one.
func FormOneUnit(t testing.TB, store casework.Store, since time.Time) {
	t.Helper()
	err := store.Update(t.Context(), func(tx casework.Tx) error {
		return tx.Put(table.Settings, casework.NodeOwner, access.OneUnitRow, map[string]time.Time{"since": since})
	})
	if err != nil {
		t.Fatal(err)
	}
}
