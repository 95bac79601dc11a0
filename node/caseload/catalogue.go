package caseload

import (
	"context"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/internal/carelists"
)

// Catalogue returns the services that are proposed today to whoever writes a plan.
func (k *Care) Catalogue(_ context.Context, by casework.Actor) ([]care.CatalogueLine, error) {
	return setting(k.cs, by, func(tx casework.Tx) ([]care.CatalogueLine, error) { return carelists.CatalogueOn(tx, k.cs.cfg.Today()) })
}

// CareLists changes the calendar and the catalogue in the transaction of a caller who has checked the right to do so.
func (cs *Cases) CareLists() carelists.Lists {
	return carelists.Lists{Facts: cs.cfg.Facts, Changed: func() { cs.waits.Stale() }}
}
