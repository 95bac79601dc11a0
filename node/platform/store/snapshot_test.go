package store_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"

	"filippo.io/age"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/store"
)

// noDocuments is the archive of a store without documents.
type noDocuments struct{ store.DocumentArchive }

func (noDocuments) Flush() error { return nil }

func snapshotOf(t testing.TB, db *store.DB) ([]byte, *age.X25519Identity) {
	t.Helper()
	id, err := age.GenerateX25519Identity()
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	if _, err := db.Snapshot(t.Context(), &out, id.Recipient().String(), noDocuments{}); err != nil {
		t.Fatal(err)
	}
	return out.Bytes(), id
}

func TestASnapshotHasTheRowsOfACompleteBackup(t *testing.T) {
	c := config(t, t.TempDir(), rootFile(t))
	c.NoBackup = func(_ table.Name, _, id string) bool { return id == "0" }
	c.NotKept = func(_ table.Name, _, id string) bool { return id == "1" }
	db := open(t, c)
	text := strings.Repeat("kursi roda ", 30_000) // the rows fill several pieces
	for i := range 30 {
		put(t, db, table.Notes, fmt.Sprint("case", i%3), fmt.Sprint(i), text)
	}
	data, id := snapshotOf(t, db)
	to := config(t, t.TempDir(), rootFile(t))
	if _, err := restore(t, to, data[:len(data)-1], id.String()); !errors.Is(err, domain.Invalid) {
		t.Errorf("a cut snapshot: %v", err)
	}
	if _, err := restore(t, to, data, id.String()); err != nil {
		t.Fatal(err)
	}
	restored := open(t, to)
	for i := range 30 {
		if got, found := get[string](t, restored, table.Notes, fmt.Sprint("case", i%3), fmt.Sprint(i)); (got == text) != (i > 0) {
			t.Errorf("row %d: found %v, with %d bytes", i, found, len(got))
		}
	}
}

// plainSnapshot is a seed for the fuzzer of Restore.
func plainSnapshot(t testing.TB, db *store.DB) []byte {
	data, id := snapshotOf(t, db)
	r, err := age.Decrypt(bytes.NewReader(data), id)
	if err != nil {
		t.Fatal(err)
	}
	plain, err := io.ReadAll(r)
	if err != nil {
		t.Fatal(err)
	}
	return plain
}
