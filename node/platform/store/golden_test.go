package store_test

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"go.etcd.io/bbolt"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/store"
)

// With -update TestGolden writes the golden store anew. Do that only for a new
// format, into a folder of its own: stores made by older programs must open for
// ever.
var renew = flag.Bool("update", false, "write the golden files")

const goldenRoot = "5b5d7f9c0e7d0a2f4c6b8d9e1f3a5c7e9b1d3f5a7c9e0b2d4f6a8c0e2b4d6f80\n"

func golden() store.Config {
	return store.Config{Node: "SRK", Ballast: -1, MinFree: 1, Mmap: -1, Journal: 4096}
}

var goldenCase = domain.Case{ID: "c1", Number: "SRK-2026-00001", State: domain.Open, Need: strings.Repeat("tongkat ketiak ", 90)}

// TestGolden opens a store that an older program made, with commits in the file
// and in the journal, and a blob.
func TestGolden(t *testing.T) {
	if *renew {
		makeGolden(t, fmt.Sprint("testdata/golden/store-", store.Format))
	}
	for format := range store.Format {
		t.Run(fmt.Sprint(format+1), func(t *testing.T) { goldenOpens(t, fmt.Sprint("testdata/golden/store-", format+1)) })
	}
}

// A program refuses a file whose format is above its own. So the first start must raise the format,
// before a row is written in a way that an older program would misread.
func TestAnOlderFileTakesTodaysFormat(t *testing.T) {
	for format := 1; format < store.Format; format++ {
		dir := copyDir(t, fmt.Sprint("testdata/golden/store-", format))
		db := open(t, goldenConfig(t, dir))
		mustBeSound(t, db)
		if err := db.Close(); err != nil {
			t.Fatal(err)
		}
		withFile(t, dir, func(tx *bbolt.Tx) error {
			meta := tx.Bucket([]byte("meta"))
			if is := meta.Get([]byte("format")); !bytes.Equal(is, []byte{store.Format}) {
				t.Errorf("a file of format %d now has %v", format, is)
			}
			return meta.Put([]byte("format"), []byte{store.Format + 1})
		})
		if _, err := store.Open(goldenConfig(t, dir)); !errors.Is(err, domain.Conflict) {
			t.Errorf("a file of the next format: %v", err)
		}
	}
}

func goldenOpens(t *testing.T, dir string) {
	db := open(t, goldenConfig(t, copyDir(t, dir)))
	if got, found := get[domain.Case](t, db, table.Cases, "c1", "c1"); !found || got.Need != goldenCase.Need {
		t.Errorf("case: %v %+v", found, got)
	}
	for _, id := range []string{"old", "journal"} {
		if note, found := get[map[string]string](t, db, table.Notes, "c1", id); !found || note["text"] != "hadir" {
			t.Errorf("note %s: %v %v", id, found, note)
		}
	}
	name, err := os.ReadFile(filepath.Join(dir, "blob-name"))
	if err != nil {
		t.Fatal(err)
	}
	r, err := db.OpenBlob("c1", string(name))
	if err != nil {
		t.Fatal(err)
	}
	var content bytes.Buffer
	_, err = content.ReadFrom(r)
	if err := errors.Join(err, r.Close()); err != nil || content.String() != "isi berkas" {
		t.Errorf("blob: %q, %v", content.String(), err)
	}
}

func TestAFileWithANewerSchemaVersionIsRefused(t *testing.T) {
	dir := copyDir(t, "testdata/golden/store-1") // without marks, which would show the edit as damage
	withFile(t, dir, func(tx *bbolt.Tx) error {
		return tx.Bucket([]byte("meta")).Put([]byte("schema/"+table.Notes), []byte{2})
	})
	_, err := store.Open(goldenConfig(t, dir))
	if !errors.Is(err, domain.Conflict) || !strings.Contains(err.Error(), "newer program") {
		t.Errorf("a file whose notes have schema version 2: %v", err)
	}
}

func goldenConfig(t *testing.T, dir string) store.Config {
	t.Helper()
	root := filepath.Join(t.TempDir(), "root.key")
	if err := os.WriteFile(root, []byte(goldenRoot), 0o600); err != nil {
		t.Fatal(err)
	}
	c := golden()
	c.Dir, c.Vault = dir, openVault(t, dir, root)
	return c
}

func makeGolden(t *testing.T, dir string) {
	t.Helper()
	made := t.TempDir()
	c := goldenConfig(t, made)
	db, err := store.Open(c)
	if err != nil {
		t.Fatal(err)
	}
	put(t, db, table.Cases, "c1", "c1", goldenCase)
	put(t, db, table.Notes, "c1", "old", map[string]string{"text": "hadir"})
	name, _, _, err := db.PutBlob(t.Context(), "c1", strings.NewReader("isi berkas"))
	if err != nil {
		t.Fatal(err)
	}
	mustBeSound(t, db) // brings all so far into the file
	put(t, db, table.Notes, "c1", "journal", map[string]string{"text": "hadir"})
	crashed := copyDir(t, made)
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	err = errors.Join(os.RemoveAll(dir), os.MkdirAll(dir, 0o755), os.CopyFS(dir, os.DirFS(crashed)),
		os.WriteFile(filepath.Join(dir, "blob-name"), []byte(name), 0o600))
	if err != nil {
		t.Fatal(err)
	}
}
