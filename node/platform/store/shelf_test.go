package store_test

import (
	"errors"
	"fmt"
	"maps"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

// A walk takes a short cut to the other rows of the owner that it visits.
func TestAWalkReadsOfAnOwnerWhatAnyReadDoes(t *testing.T) {
	db, _ := fresh(t)
	owners := []string{"a", "ab", "b", "many"}
	update(t, db, func(tx domain.Tx) (err error) {
		for i, owner := range owners {
			err = errors.Join(err, tx.Put(table.Cases, owner, owner, i))
			for n := range []int{0, 3, 20, 200}[i] {
				err = errors.Join(err, tx.Put(table.Notes, owner, fmt.Sprint(n), n), tx.Put(table.Steps, owner, fmt.Sprint(n), -n))
			}
		}
		return err
	})
	if err := db.Compact(t.Context()); err != nil { // so that the file has them
		t.Fatal(err)
	}
	update(t, db, func(tx domain.Tx) error {
		return errors.Join(tx.Delete(table.Notes, "b", "10"), tx.Put(table.Notes, "b", "11", 99), tx.Put(table.Notes, "a", "1", 7), tx.Put(table.Cases, "new", "new", 0))
	})
	read := func(tx domain.Tx, owner string) (text string, err error) {
		for _, name := range []table.Name{table.Notes, table.Documents, table.Steps} {
			for _, id := range []string{"1", "10", "11", "9", "99"} {
				var n int
				found, failed := tx.Get(name, owner, id, &n)
				text += fmt.Sprintln(name, id, found, n)
				err = errors.Join(err, failed, tx.Each(name, owner, id, func(id string, decode func(any) error) (bool, error) {
					failed := decode(&n)
					text += fmt.Sprint(id, "=", n, " ")
					return true, failed
				}))
			}
		}
		return text, err
	}
	err := db.View(func(tx domain.Tx) error {
		want, got := map[string]string{}, map[string]string{}
		for _, owner := range append(owners, "new") {
			var err error
			if want[owner], err = read(tx, owner); err != nil {
				return err
			}
		}
		err := tx.All(table.Cases, func(owner, _ string, _ func(any) error) (bool, error) {
			_, first := read(tx, owner)
			inner := tx.All(table.Cases, func(other, _ string, _ func(any) error) (bool, error) { _, err := read(tx, other); return true, err })
			var err error
			got[owner], err = read(tx, owner)
			return true, errors.Join(first, inner, err)
		})
		if !maps.Equal(got, want) {
			t.Errorf("in a walk:\n%v\nelse:\n%v", got, want)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
