package caseload

import (
	"context"
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/table"
)

// catalogueRow is the row of Settings with the services that the officers published. The name is stored.
const catalogueRow = "published services"

// TakeCatalogue puts the services that the officers have published in place of those that were proposed before.
// Plans and services keep their words.
func (*Cases) TakeCatalogue(tx casework.Tx, lines []care.CatalogueLine) error {
	return put(tx, table.Settings, casework.NodeOwner, catalogueRow, lines)
}

// DropCatalogue returns to the program's own list of services.
func (*Cases) DropCatalogue(tx casework.Tx) error {
	return tx.Delete(table.Settings, casework.NodeOwner, catalogueRow)
}

// Catalogue returns the services that are proposed today to whoever writes a plan.
func (k *Care) Catalogue(_ context.Context, by casework.Actor) ([]care.CatalogueLine, error) {
	return setting(k.cs, by, func(tx casework.Tx) (lines []care.CatalogueLine, err error) {
		if published, err := tx.Get(table.Settings, casework.NodeOwner, catalogueRow, &lines); err != nil || !published {
			return care.Catalogue(), err
		}
		today := k.cs.cfg.Today()
		return slices.DeleteFunc(lines, func(l care.CatalogueLine) bool { return today < l.From || l.Until != "" && l.Until < today }), nil
	})
}
