package store_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain/data/table"
)

func TestABatchNamesTheChangedDocumentsWithoutListingAll(t *testing.T) {
	db, c := fresh(t)
	addDocument := func() string {
		name, _, _, err := db.PutBlob(t.Context(), "c1", strings.NewReader("scan"))
		if err != nil {
			t.Fatal(err)
		}
		return name
	}
	put(t, db, table.Cases, "c1", "c1", "x")
	inBase := addDocument()
	_, last := cutBase(t, db)
	named := map[string]bool{inBase: true}
	wantBatch := func(when string, documents, dropped []string) {
		t.Helper()
		put(t, db, table.Cases, "c1", "c1", when)
		_, cut, _, err := db.CutBatch(t.Context(), last.At, named)
		if err != nil {
			t.Fatal(err)
		}
		if !slices.Equal(cut.Documents, documents) || !slices.Equal(cut.Dropped, dropped) {
			t.Errorf("%s: it names %v and drops %v, want %v and %v", when, cut.Documents, cut.Dropped, documents, dropped)
		}
	}

	beforeListing := addDocument()
	wantBatch("at first", []string{beforeListing}, nil)
	wantBatch("after a batch that failed", []string{beforeListing}, nil)
	named[beforeListing] = true
	later := addDocument()
	wantBatch("after one more", []string{later}, nil)
	named[later] = true

	unseen, folder := strings.Repeat("0", 32), filepath.Join(c.Dir, "blobs")
	if err := os.Link(filepath.Join(folder, later), filepath.Join(folder, unseen)); err != nil {
		t.Fatal(err)
	}
	wantBatch("beside a file that only a listing finds", nil, nil)
	if err := db.DropBlob(inBase); err != nil {
		t.Fatal(err)
	}
	db.RelistDocuments()
	wantBatch("with a new listing", []string{unseen}, []string{inBase})
	if err := db.DropBlob(unseen); err != nil { // it is sealed for another name, and would count as damage
		t.Fatal(err)
	}
}
