package store_test

import (
	"bytes"
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/recoverykey"
	"serasi/node/platform/store"
)

// goldenDamage holds a store of format 4 whose note "old" is lost, its backups of format 4 and 5, and their key.
const goldenDamage = "testdata/golden/store-4"

func TestGoldenDamage(t *testing.T) {
	if *renew {
		makeGoldenDamage(t)
	}
	lacksTheNote := func(what string, db *store.DB) {
		err := db.View(func(tx domain.Tx) error {
			_, err := tx.Get(table.Notes, "c1", "old", new(any))
			return err
		})
		if _, found := get[domain.Case](t, db, table.Cases, "c1", "c1"); !found || !errors.Is(err, store.ErrDamaged) {
			t.Errorf("%s: the case is there: %t; the lost note: %v", what, found, err)
		}
	}
	lacksTheNote("the store", openUnchecked(t, goldenConfig(t, copyDir(t, goldenDamage))))
	for _, name := range []string{"backup-4.age", "backup-5.age"} {
		file, err := os.ReadFile(filepath.Join(goldenDamage, name))
		identity, also := os.ReadFile(filepath.Join(goldenDamage, "recovery.key"))
		if err := errors.Join(err, also); err != nil {
			t.Fatal(err)
		}
		restored, _ := filledStore{root: rootFile(t), identity: string(identity)}.restore(t, file)
		lacksTheNote(name, restored)
	}
}

type noArchive struct{}

func (noArchive) Size(string) (int64, bool)           { return 0, false }
func (noArchive) Add(string, *io.SectionReader) error { return nil }
func (noArchive) Flush() error                        { return nil }

func makeGoldenDamage(t *testing.T) {
	dir := copyDir(t, "testdata/golden/store-3")
	damageRow(t, dir, store.JoinKey(table.Notes, "c1", "old"))
	if err := os.RemoveAll(filepath.Join(dir, "blobs")); err != nil {
		t.Fatal(err)
	}
	db := openUnchecked(t, goldenConfig(t, dir))
	recipient, identity, err := recoverykey.New()
	if err != nil {
		t.Fatal(err)
	}
	var complete, daily bytes.Buffer
	_, err = db.Backup(t.Context(), &complete, recipient)
	_, also := db.Snapshot(t.Context(), &daily, recipient, noArchive{})
	err = errors.Join(err, also, db.Close(), os.RemoveAll(filepath.Join(dir, store.AsideFolder)), os.RemoveAll(goldenDamage))
	for name, content := range map[string][]byte{
		"backup-4.age": complete.Bytes(), "backup-5.age": daily.Bytes(), "recovery.key": []byte(identity),
	} {
		err = errors.Join(err, os.WriteFile(filepath.Join(dir, name), content, 0o600))
	}
	if err := errors.Join(err, os.CopyFS(goldenDamage, os.DirFS(dir))); err != nil {
		t.Fatal(err)
	}
}
