package store_test

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"serasi/node/domain/data/table"
	"serasi/node/platform/recoverykey"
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
	recipient, identity, err := recoverykey.New()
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

func TestADocumentThatCannotBeOpenedFailsTheBackup(t *testing.T) {
	db, c := fresh(t)
	put(t, db, table.Cases, "a", "a", "x")
	for range 2 {
		if _, _, _, err := db.PutBlob(t.Context(), "a", bytes.NewReader(make([]byte, 3<<20))); err != nil {
			t.Fatal(err)
		}
	}
	recipient, _, err := recoverykey.New()
	if err != nil {
		t.Fatal(err)
	}
	blobs, written := filepath.Join(c.Dir, "blobs"), 0
	info, err := db.Backup(t.Context(), writerFunc(func(p []byte) (int, error) {
		if written += len(p); written > 100<<10 { // inside the first document
			_ = os.Rename(blobs, blobs+".away") // succeeds once
		}
		return len(p), nil
	}), recipient)
	if !errors.Is(err, os.ErrNotExist) {
		t.Errorf("%+v, %v", info, err)
	}
	if err := os.Rename(blobs+".away", blobs); err != nil {
		t.Fatal(err)
	}
}
