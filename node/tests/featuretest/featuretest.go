// Package featuretest is the fixture for a feature's unit tests: a balai with the real access check and audit trail over an
// in-memory store.
package featuretest

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// Base is that of a balai in western Indonesia. Its ids count up, and differ from those of another balai.
func Base(balai domain.BalaiCode, store *domaintest.Store, clock func() time.Time) feature.Base {
	var ids atomic.Int64
	return feature.Base{
		Guard: domain.Guard{Store: store, Authorizer: access.Authorizer{Clock: clock}, Trail: access.AuditTrail{Clock: clock}},
		Balai: balai,
		Zone:  time.FixedZone("WIB", 7*3600),
		Clock: clock,
		NewID: func() string { return fmt.Sprintf("%016x%016x", []byte(balai), ids.Add(1)) },
		Shred: func(_ context.Context, owners ...string) error {
			store.Drop(func(k domaintest.Key) bool { return slices.Contains(owners, k.Owner) })
			return nil
		},
		Log: slog.New(slog.DiscardHandler),
	}
}

// FormOneUnit stores what the first account of a new balai does: supervisors without a unit oversee the cases without one.
func FormOneUnit(t testing.TB, store domain.Store, since time.Time) {
	t.Helper()
	err := store.Update(t.Context(), func(tx domain.Tx) error {
		return tx.Put(table.Settings, domain.NodeOwner, access.OneUnitRow.ID, map[string]time.Time{"since": since})
	})
	if err != nil {
		t.Fatal(err)
	}
}
