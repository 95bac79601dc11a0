package store_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

func TestWatchersSeeCommittedRowsBeforeUpdateReturns(t *testing.T) {
	db, _ := fresh(t)
	var heard []string
	db.Watch(func(name table.Name, owner, id string) {
		_, found := get[int](t, db, name, owner, id)
		heard = append(heard, fmt.Sprint(name, " ", owner, " ", id, " ", found))
	})
	refused := errors.New("refused")
	err := db.Update(t.Context(), func(tx domain.Tx) error { return errors.Join(tx.Put("notes", "c2", "n1", 1), refused) })
	if !errors.Is(err, refused) {
		t.Fatal(err)
	}
	update(t, db, func(tx domain.Tx) error {
		tx.After(func() { heard = append(heard, "after") })
		return errors.Join(tx.Put("notes", "c1", "n1", 1), tx.Put("notes", "c1", "n2", 2), tx.Delete("notes", "c1", "n2"), tx.Put("users", "", "u1", 3))
	})
	if want := []string{"notes c1 n1 true", "notes c1 n2 false", "users  u1 true", "after"}; !slices.Equal(heard, want) {
		t.Errorf("the watchers saw %q, want %q", heard, want)
	}
}
