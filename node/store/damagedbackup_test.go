package store_test

import (
	"bytes"
	"path/filepath"
	"strings"
	"testing"

	"serasi/node/casework/table"
	"serasi/node/store"
)

// One damaged document must not cost the balai its whole backup, nor go unmentioned.
func TestABackupWithDamagedDocumentsRestores(t *testing.T) {
	c := config(t, t.TempDir(), rootFile(t))
	db := open(t, c)
	put(t, db, table.Cases, "a", "a", "x")
	for _, at := range []int64{0, 5, 200, -1} { // in the magic, in the number of the key, in the content, nowhere
		name, _, _, err := db.PutBlob(t.Context(), "a", strings.NewReader(strings.Repeat(canary, 100)))
		if err != nil {
			t.Fatal(err)
		}
		if at >= 0 {
			flip(t, filepath.Join(c.Dir, "blobs", name), at)
			defer func() { _ = db.DropBlob(name) }() // the store is checked when it closes
		}
	}
	recipient, identity, err := store.RecoveryKey()
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	if info, err := db.Backup(t.Context(), &out, recipient); err != nil || info.Damaged != 3 {
		t.Fatalf("%+v, %v", info, err)
	}
	if info, err := restore(t, config(t, t.TempDir(), rootFile(t)), out.Bytes(), identity); err != nil || info.Blobs != 1 {
		t.Errorf("%+v, %v", info, err)
	}
}
