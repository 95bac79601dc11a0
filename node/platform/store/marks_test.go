package store_test

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"

	"go.etcd.io/bbolt"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/store"
)

// What a thief may do with a disk for an hour: he has a copy of it from before, and puts
// parts of that back.
func TestAnOlderPartIsNoticed(t *testing.T) {
	dir, root := t.TempDir(), rootFile(t)
	write := func(text string) {
		db, err := store.Open(config(t, dir, root))
		if err != nil {
			t.Fatal(err)
		}
		put(t, db, table.Consents, "c1", "k1", text)
		put(t, db, table.RequestLoads, domain.NodeOwner, "s1", text)
		if err := db.Close(); err != nil {
			t.Fatal(err)
		}
	}
	write("given")
	before := copyDir(t, dir)
	write("withdrawn")
	row := store.JoinKey(table.Consents, "c1", "k1")
	// old reads what the copy has under a key.
	old := func(bucket string, key []byte) (value []byte) {
		withFile(t, before, func(tx *bbolt.Tx) error {
			value = bytes.Clone(tx.Bucket([]byte(bucket)).Get(key))
			return nil
		})
		return value
	}
	back := func(bucket string, key []byte) func(*bbolt.Tx) error {
		value := old(bucket, key)
		return func(tx *bbolt.Tx) error { return tx.Bucket([]byte(bucket)).Put(key, value) }
	}
	meta := func(key string) []byte { return []byte(key) }
	for name, tt := range map[string]struct {
		change []func(*bbolt.Tx) error
		sound  bool
		opens  bool
	}{
		"control: nothing": {sound: true, opens: true},
		"an older row":     {change: []func(*bbolt.Tx) error{back("rows", row)}, opens: true},
		"a row taken out":  {change: []func(*bbolt.Tx) error{func(tx *bbolt.Tx) error { return tx.Bucket([]byte("rows")).Delete(row) }}, opens: true},
		"with its marks":   {change: []func(*bbolt.Tx) error{back("rows", row), back("meta", meta("marks"))}},
		"and its number":   {change: []func(*bbolt.Tx) error{back("rows", row), back("meta", meta("marks")), back("meta", meta("seq"))}, opens: true},
		"called a file of before": {change: []func(*bbolt.Tx) error{back("rows", row), func(tx *bbolt.Tx) error {
			return tx.Bucket([]byte("meta")).Put([]byte("format"), []byte{1})
		}}},
		"a table left out": {change: []func(*bbolt.Tx) error{func(tx *bbolt.Tx) error {
			return tx.Bucket([]byte("meta")).Delete([]byte("of-case/" + string(table.Consents)))
		}}},
	} {
		t.Run(name, func(t *testing.T) {
			changed := copyDir(t, dir)
			withFile(t, changed, func(tx *bbolt.Tx) error {
				for _, f := range tt.change {
					if err := f(tx); err != nil {
						return err
					}
				}
				return nil
			})
			db, err := store.Open(config(t, changed, root))
			if (err == nil) != tt.opens {
				t.Fatalf("open: %v", err)
			}
			if err != nil {
				return
			}
			places, err := db.Altered()
			if err != nil || (places == 0) != tt.sound {
				t.Errorf("%d places altered, %v", places, err)
			}
			r, err := db.Check(t.Context())
			if err != nil || r.Sound() != tt.sound {
				t.Errorf("check: %v, %v", r.Faults, err)
			}
			put(t, db, table.Consents, "c1", "k1", "written again")
			if err := db.Close(); err != nil {
				t.Fatal(err)
			}
			again, err := store.Open(config(t, changed, root))
			if err != nil {
				t.Fatal(err)
			}
			if places, err := again.Altered(); err != nil || (places == 0) != tt.sound {
				t.Errorf("after a write and a restart %d places altered, %v", places, err)
			}
			if err := again.Close(); err != nil {
				t.Fatal(err)
			}
		})
	}
}

// A journal of another day holds commits that this file does not know.
func TestAnOlderJournalIsNoticed(t *testing.T) {
	dir, root := t.TempDir(), rootFile(t)
	db := open(t, config(t, dir, root))
	put(t, db, table.Consents, "c1", "k1", "withdrawn")
	crashed := copyDir(t, dir)
	path := filepath.Join(crashed, "journal-a")
	journal, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, store.Unsign(journal), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := store.Open(config(t, crashed, root)); err == nil {
		t.Error("a commit that this store did not write was taken in")
	}
}

// withFile changes node.db while no store has it open.
func withFile(t *testing.T, dir string, f func(*bbolt.Tx) error) {
	t.Helper()
	file, err := bbolt.Open(filepath.Join(dir, "node.db"), 0o600, nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := file.Update(f); err != nil {
		t.Fatal(err)
	}
	if err := file.Close(); err != nil {
		t.Fatal(err)
	}
}

// The journal is replayed in the order of its commits, and a checkpoint goes in the order of keys.
func TestMarksFollowRowsInAnyOrder(t *testing.T) {
	c := config(t, t.TempDir(), rootFile(t))
	c.Journal = 1 << 20 // no checkpoint runs while the folder is copied
	db := open(t, c)
	dice := rand.New(rand.NewPCG(1, 2))
	for range 4 {
		for range 12 {
			update(t, db, func(tx domain.Tx) (err error) {
				for range 8 {
					owner, id := fmt.Sprint("c", dice.IntN(5)), fmt.Sprint(dice.IntN(12))
					if dice.IntN(3) == 0 {
						err = errors.Join(err, tx.Delete("notes", owner, id))
					} else {
						err = errors.Join(err, tx.Put("notes", owner, id, dice.Int()))
					}
				}
				return err
			})
		}
		mustBeSound(t, open(t, config(t, copyDir(t, c.Dir), root(c))))
		mustBeSound(t, db)
	}
}
