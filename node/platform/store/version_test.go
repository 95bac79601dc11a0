package store_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/store"
)

func versionIn(tx domain.Tx) ([2]uint64, bool) {
	return tx.(interface {
		Version(table.Name, string) ([2]uint64, bool)
	}).Version(table.Notes, "a")
}

func TestAVersionChangesWithItsRows(t *testing.T) {
	db, config := fresh(t)
	seen := map[[2]uint64]string{}
	wantNew := func(after string) {
		t.Helper()
		_ = db.View(func(tx domain.Tx) error {
			version, isKnown := versionIn(tx)
			if isKnown && seen[version] != "" {
				t.Errorf("after %s the version is that after %s", after, seen[version])
			}
			if again, _ := versionIn(tx); again != version || !isKnown && after != "a restart" {
				t.Errorf("after %s the version is not known", after)
			}
			seen[version] = after
			return nil
		})
	}
	put(t, db, table.Notes, "a", "1", "x")
	wantNew("a write")
	update(t, db, func(tx domain.Tx) error {
		if _, isKnown := versionIn(tx); isKnown {
			t.Error("an update, which may yet be rolled back, has a version")
		}
		return tx.Delete(table.Notes, "a", "1")
	})
	wantNew("a removal")
	put(t, db, table.Notes, "a", "2", "x")
	wantNew("another write")
	if err := db.Shred(t.Context(), "a"); err != nil {
		t.Fatal(err)
	}
	wantNew("an erasure")
	db = reopened(t, db, config)
	wantNew("a restart")
	put(t, db, table.Notes, "a", "1", "y")
	wantNew("a write after it")
}

func reopened(t *testing.T, db *store.DB, config store.Config) *store.DB {
	t.Helper()
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	return open(t, config)
}
