package store_test

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/recoverykey"
	"serasi/node/platform/store"
)

// replay makes a store of the texts of pieces.
func replay(t testing.TB, sealer *store.DB, texts ...[]byte) (store.Config, error) {
	t.Helper()
	return replayWithDocuments(t, sealer, t.TempDir(), texts)
}

// replayWithDocuments takes the documents from the store in dir.
func replayWithDocuments(t testing.TB, sealer *store.DB, dir string, texts [][]byte) (store.Config, error) {
	t.Helper()
	recipient, identity, err := recoverykey.New()
	if err != nil {
		t.Fatal(err)
	}
	to, key, err := store.NewPieceKey(recipient)
	if err != nil {
		t.Fatal(err)
	}
	c := config(t, t.TempDir(), rootFile(t))
	_, err = store.Replay(t.Context(), c, store.Generation{
		Key: key,
		Pieces: func(yield func([]byte, error) bool) {
			for i := 0; i < len(texts) && yield(sealer.SealPiece(to, texts[i])); {
				i++
			}
		},
		Document: func(name string, take func(io.Reader) (bool, error)) error {
			content, file, err := store.SealedDocument(dir, name)
			if err != nil {
				return err
			}
			_, err = take(content)
			return errors.Join(err, file.Close())
		},
	}, identity)
	return c, err
}

func cutBase(t testing.TB, db *store.DB) (parts [][]byte, cut store.Cut) {
	t.Helper()
	cut, err := db.CutBase(t.Context(), func(text []byte) error { parts = append(parts, text); return nil })
	if err != nil {
		t.Fatal(err)
	}
	return parts, cut
}

func TestAChangeLeavesTheOtherPartsOfABaseAsTheyWere(t *testing.T) {
	db, _ := fresh(t)
	update(t, db, func(tx domain.Tx) (err error) {
		for i := range 400 {
			err = errors.Join(err, tx.Put(table.Cases, fmt.Sprint("case", i), "c", i), tx.Put(table.Audit, "", fmt.Sprintf("%016x", i), i))
		}
		return err
	})
	before, _ := cutBase(t, db)
	put(t, db, table.Notes, "case200", "n", "baru")
	if err := db.Shred(t.Context(), "case77"); err != nil {
		t.Fatal(err)
	}
	after, _ := cutBase(t, db)
	known, changed := map[string]bool{}, 0
	for _, part := range before {
		known[string(part)] = true
	}
	for _, part := range after {
		if !known[string(part)] {
			changed++
		}
		if strings.Contains(string(part), "case77") {
			t.Error("an erased owner is in the next base")
		}
	}
	if len(before) < 50 || changed == 0 || changed > 2 {
		t.Errorf("%d of %d parts changed", changed, len(before))
	}
}

func TestABatchIsNeverCutOverAGap(t *testing.T) {
	db, c := fresh(t)
	put(t, db, table.Cases, "erased", "c", "x")
	_, cut := cutBase(t, db)
	if err := errors.Join(db.Shred(t.Context(), "erased"), db.Close()); err != nil {
		t.Fatal(err)
	}
	db = open(t, config(t, c.Dir, root(c))) // no journal has an erasure
	if _, _, _, err := db.CutBatch(t.Context(), cut.At, nil); !errors.Is(err, store.ErrGap) {
		t.Errorf("after an erasure and a restart: %v", err)
	}
	_, cut = cutBase(t, db)
	put(t, db, table.Cases, "a", "c", "x")
	if err := db.ForgetChanges(t.Context()); err != nil {
		t.Fatal(err)
	}
	if _, _, _, err := db.CutBatch(t.Context(), cut.At, nil); !errors.Is(err, store.ErrGap) {
		t.Errorf("after the changes were forgotten: %v", err)
	}
}

const goldenPiece = "testdata/golden/piece-1"

func TestGoldenPiece(t *testing.T) {
	db, _ := fresh(t)
	if _, err := os.Stat(goldenPiece); err != nil && *renew {
		_, cut := cutBase(t, db)
		put(t, db, table.Cases, "c1", "c1", "tongkat")
		text, _, _, err := db.CutBatch(t.Context(), cut.At, nil)
		if err = errors.Join(err, os.WriteFile(goldenPiece, text, 0o644)); err != nil {
			t.Fatal(err)
		}
	}
	text, err := os.ReadFile(goldenPiece)
	if err != nil {
		t.Fatal(err)
	}
	c, err := replay(t, db, text)
	if err != nil {
		t.Fatal(err)
	}
	if got, _ := get[string](t, open(t, config(t, c.Dir, root(c))), table.Cases, "c1", "c1"); got != "tongkat" {
		t.Errorf("the row is %q", got)
	}
}

func FuzzPiece(f *testing.F) {
	text, _ := os.ReadFile(goldenPiece)
	f.Add(text)
	f.Add([]byte{1, 2, 200})
	db, _ := fresh(f)
	f.Fuzz(func(t *testing.T, text []byte) {
		if c, err := replay(t, db, text); (err == nil) != store.Exists(c.Dir) {
			t.Errorf("%v, and a store is there: %t", err, store.Exists(c.Dir))
		}
	})
}
