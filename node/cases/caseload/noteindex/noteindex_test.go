package noteindex_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"serasi/node/cases/caseload/noteindex"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
)

func checkList(t *testing.T, tx domain.Tx) error {
	t.Helper()
	list, err := noteindex.Of(tx, "c")
	if err != nil {
		return err
	}
	want, err := domain.NotesTable.Rows(tx, "c")
	corrected := domain.Corrections(want)
	isSame := func(o *noteindex.Outline, n domain.Note) bool {
		return o.ID == n.ID && o.At.Equal(n.At) && list.CorrectedBy(n.ID) == corrected[n.ID]
	}
	if !slices.EqualFunc(list.All, want, isSame) {
		t.Errorf("the list of %d differs from the %d rows", len(list.All), len(want))
	}
	if !slices.IsSortedFunc(list.Newest(), func(a, b *noteindex.Outline) int { return b.At.Compare(a.At) }) {
		t.Error("the newest is not first")
	}
	return err
}

// Notes are added, rewritten and removed, and every third transaction is rolled back after it has been listed.
func TestAListIsThatOfItsTransaction(t *testing.T) {
	store, random := new(domaintest.Store), rand.New(rand.NewPCG(1, 2))
	anyID := func() string { return fmt.Sprint("n", random.IntN(60)) }
	for i := range 600 {
		_ = store.Update(t.Context(), func(tx domain.Tx) error {
			id := anyID()
			note := domain.Note{ID: domain.NoteID(id), At: time.Unix(random.Int64N(1000), 0), Corrects: domain.NoteID(anyID())}
			err := tx.Put(table.Notes, "c", id, note)
			if err == nil && random.IntN(2) == 0 {
				err = tx.Delete(table.Notes, "c", anyID())
			}
			if err != nil || checkList(t, tx) != nil {
				t.Fatal("the store has failed")
			}
			if i%3 == 0 {
				return domain.Conflict
			}
			return nil
		})
		if err := store.View(func(tx domain.Tx) error { return checkList(t, tx) }); err != nil {
			t.Fatal(err)
		}
	}
}
