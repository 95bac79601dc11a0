package disk

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"testing"

	"go.etcd.io/bbolt"
)

// A false alarm would cost a node its vote, so the check must accept whatever bbolt writes.
func TestPagesPassWhileRowsComeAndGo(t *testing.T) {
	path, random := filepath.Join(t.TempDir(), "db"), rand.New(rand.NewPCG(1, 1))
	for round := range 60 {
		db, err := bbolt.Open(path, 0o600, &bbolt.Options{NoSync: true, NoFreelistSync: round%3 > 0})
		if err != nil {
			t.Fatal(err)
		}
		err = db.Update(func(tx *bbolt.Tx) error { return changeRows(tx, random) })
		if err := errors.Join(err, db.Close()); err != nil {
			t.Fatal(err)
		}
		if err := CheckBoltFile(path); err != nil {
			t.Fatalf("round %d: %v", round, err)
		}
	}
}

// changeRows writes or deletes a range of rows, some of which are longer than a page.
func changeRows(tx *bbolt.Tx, random *rand.Rand) error {
	rows, err := tx.CreateBucketIfNotExists([]byte("rows"))
	if err != nil {
		return err
	}
	rows.FillPercent = 0.9
	first, deletes := random.IntN(1000), random.IntN(2) == 0
	for i := range random.IntN(1000) {
		key := fmt.Appendf(nil, "%040d", (first+i)%1000)
		if deletes {
			err = rows.Delete(key)
		} else {
			err = rows.Put(key, make([]byte, random.IntN(1<<random.IntN(15))))
		}
		if err != nil {
			return err
		}
	}
	return nil
}
