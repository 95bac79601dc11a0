package store_test

import (
	"errors"
	"testing"

	"go.etcd.io/bbolt"

	"serasi/node/domain/data/table"
	"serasi/node/platform/store"
)

func TestTheErasureOfAnOwnerThatIsLostWholeWaitsForTheRepair(t *testing.T) {
	s := newFilledStore(t)
	source, _ := s.restore(t, s.backup)
	const lost, sound = "case-001", "case-002"
	withFile(t, s.dir, func(tx *bbolt.Tx) error {
		rows := tx.Bucket([]byte("rows"))
		err := rows.Delete(store.JoinKey("", lost, ""))
		for _, name := range []table.Name{table.Notes, table.Consents} {
			for id := range s.rows[shelfOfRows{name, lost}] {
				err = errors.Join(err, rows.Delete(store.JoinKey(name, lost, id)))
			}
		}
		return err
	})
	db := openUnchecked(t, config(t, s.dir, s.root))
	if err := db.Shred(t.Context(), lost, sound); !errors.Is(err, store.ErrDamaged) {
		t.Errorf("an erasure that leaves a key: %v", err)
	}
	_, err := store.FillGaps(t.Context(), db, source, false)
	if err := errors.Join(err, db.Close()); err != nil {
		t.Fatal(err)
	}
	db = open(t, config(t, s.dir, s.root))
	if _, found := get[string](t, db, table.Notes, sound, "0000"); found {
		t.Error("the lost owner has held up the erasure of a sound one")
	}
	if err := db.Shred(t.Context(), lost, sound); err != nil {
		t.Fatal(err)
	}
	if _, found := get[string](t, db, table.Notes, lost, "0000"); found {
		t.Error("the owner outlives its erasure after the repair")
	}
}
