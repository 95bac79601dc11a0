package store_test

import (
	"errors"
	"maps"
	"runtime"
	"sync"
	"testing"
	"weak"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/store"
	"serasi/node/tests/nodetest/wait"
)

type tally map[string]int

func (c tally) CopyOfRow() any { return maps.Clone(c) }

// countIn reads the tally as it is kept, as another type, and in a walk.
func countIn(t *testing.T, tx domain.Tx) int {
	var kept tally
	var plain, walked map[string]int
	_, errKept := tx.Get(table.RequestLoads, domain.NodeOwner, "tally", &kept)
	_, errPlain := tx.Get(table.RequestLoads, domain.NodeOwner, "tally", &plain)
	errWalked := tx.Each(table.RequestLoads, domain.NodeOwner, "tally", func(_ string, decode func(any) error) (bool, error) {
		return false, decode(&walked)
	})
	if err := errors.Join(errKept, errPlain, errWalked); err != nil || !maps.Equal(kept, plain) || !maps.Equal(kept, walked) {
		t.Errorf("the row reads as %v, %v and %v: %v", kept, plain, walked, err)
	}
	return kept["n"]
}

func TestARowKeptDecodedCountsWhatWasCommitted(t *testing.T) {
	db, c := fresh(t)
	refused := errors.New("refused")
	var all sync.WaitGroup
	for i := range 300 {
		all.Go(func() {
			err := db.Update(t.Context(), func(tx domain.Tx) error {
				row := tally{}
				_, err := tx.Get(table.RequestLoads, domain.NodeOwner, "tally", &row)
				row["n"]++
				err = errors.Join(err, tx.Put(table.RequestLoads, domain.NodeOwner, "tally", row))
				if got := countIn(t, tx); got != row["n"] {
					t.Errorf("wrote %v and read %d", row, got)
				}
				if err == nil && i%3 == 0 {
					return refused
				}
				return err
			})
			if err != nil && !errors.Is(err, refused) {
				t.Error(err)
			}
		})
	}
	all.Wait()
	check := func(db *store.DB) {
		err := db.View(func(tx domain.Tx) error {
			if got := countIn(t, tx); got != 200 {
				t.Errorf("counted %d, want 200", got)
			}
			return nil
		})
		if err := errors.Join(err, db.Close()); err != nil {
			t.Fatal(err)
		}
	}
	check(db)
	check(open(t, config(t, c.Dir, root(c))))
}

func TestTheStoreLetsGoOfAValueThatItWrote(t *testing.T) {
	db, _ := fresh(t)
	var written weak.Pointer[domain.Person]
	err := db.Update(t.Context(), func(tx domain.Tx) error {
		p := new(domain.Person)
		written = weak.Make(p)
		return tx.Put(table.Persons, "owner", "id", p)
	})
	if err != nil {
		t.Fatal(err)
	}
	wait.For(t, "the value to leave the memory", func() bool {
		runtime.GC()
		return written.Value() == nil
	})
}
