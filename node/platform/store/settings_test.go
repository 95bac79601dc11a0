package store_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

func TestAnUndeclaredSettingIsNotWritten(t *testing.T) {
	db := open(t, config(t, t.TempDir(), rootFile(t)))
	for id, declared := range map[string]bool{"duty": true, "statements health": true, "duty roster": false} {
		err := db.Update(t.Context(), func(tx domain.Tx) error { return tx.Put(table.Settings, domain.NodeOwner, id, 1) })
		if _, found := get[int](t, db, table.Settings, domain.NodeOwner, id); found != declared || (err == nil) != declared {
			t.Errorf("%q is stored: %t, %v", id, found, err)
		}
		update(t, db, func(tx domain.Tx) error { return tx.Delete(table.Settings, domain.NodeOwner, id) })
	}
}
