package caseload

import (
	"context"

	"serasi/node/cases/caseload/internal/carelists"
	"serasi/node/domain"
	"serasi/node/domain/care"
)

// Catalogue returns the services that are proposed today to whoever writes a plan.
func (k *Care) Catalogue(_ context.Context, by domain.Actor) ([]care.CatalogueLine, error) {
	return setting(k.cs, by, func(tx domain.Tx) ([]care.CatalogueLine, error) { return carelists.CatalogueOn(tx, k.cs.cfg.Today()) })
}

// CareLists changes the calendar and the catalogue in the transaction of a caller who has checked the right to do so.
func (cs *Cases) CareLists() carelists.Lists {
	return carelists.Lists{Facts: cs.cfg.Facts}
}
