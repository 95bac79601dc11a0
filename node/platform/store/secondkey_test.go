package store_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/store"
)

// goldenSecondKey is what release 1.0 wrote after it had lost the top page of its rows. The node and the case c1 had the
// row "old" in node.db and the row "journal" in the journal, and the node had the document "first". After the damage the
// node wrote the row "after" and the document "second", with a second key. The folder also has the pieces and a backup.
const goldenSecondKey = "testdata/golden/second-key"

func readSecondKeyFile(t *testing.T, name string) []byte {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(goldenSecondKey, name))
	if err != nil {
		t.Fatal(err)
	}
	return content
}

func replaySecondKey(t *testing.T) *store.DB {
	t.Helper()
	sealer, _ := fresh(t)
	c, err := replayWithDocuments(t, sealer, goldenSecondKey, [][]byte{
		readSecondKeyFile(t, "piece-base"), readSecondKeyFile(t, "piece-before"), readSecondKeyFile(t, "piece-after"),
	})
	if err != nil {
		t.Fatal(err)
	}
	return open(t, config(t, c.Dir, root(c)))
}

func requireAllOfSecondKey(t *testing.T, db *store.DB) {
	t.Helper()
	for of, ids := range map[shelfOfRows][]string{
		{table.Users, domain.NodeOwner}: {"old", "journal", "after"},
		{table.Notes, "c1"}:             {"old", "journal"},
	} {
		for _, id := range ids {
			if got, _ := get[string](t, db, of.table, of.owner, id); got != id {
				t.Errorf("the row %s of %v is %q", id, of, got)
			}
		}
	}
	requireScan(t, db, string(readSecondKeyFile(t, "blob-first")), "first")
}

func TestACopyInWhichTheNodeHasTwoKeysOpensWhole(t *testing.T) {
	db := replaySecondKey(t)
	requireAllOfSecondKey(t, db)
	requireScan(t, db, string(readSecondKeyFile(t, "blob-second")), "second")
}

func TestTheRepairGivesTheNodeItsFirstKeyBack(t *testing.T) {
	dir := copyDir(t, goldenSecondKey)
	db := openUnchecked(t, goldenConfig(t, dir))
	_, err := store.FillGaps(t.Context(), db, replaySecondKey(t), false)
	if err := errors.Join(err, db.Close()); err != nil {
		t.Fatal(err)
	}
	requireAllOfSecondKey(t, open(t, goldenConfig(t, dir)))
}

func TestAnIncompleteBackupWithRowsOfALostKeyOpens(t *testing.T) {
	source := filledStore{root: rootFile(t), identity: string(readSecondKeyFile(t, "recovery.key"))}
	db, _ := source.restore(t, readSecondKeyFile(t, "backup-4.age"))
	if got, _ := get[string](t, db, table.Users, domain.NodeOwner, "after"); got != "after" {
		t.Errorf("the row that has a key is %q", got)
	}
	for _, of := range []shelfOfRows{{table.Users, domain.NodeOwner}, {table.Notes, "c1"}} {
		err := db.View(func(tx domain.Tx) error {
			_, err := tx.Get(of.table, of.owner, "journal", new(string))
			return err
		})
		if !errors.Is(err, store.ErrDamaged) {
			t.Errorf("the row of %v that has no key: %v", of, err)
		}
	}
}
