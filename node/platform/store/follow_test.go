package store_test

import (
	"fmt"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/stored"
)

func TestKeptRowsAreThoseOfTheView(t *testing.T) {
	db, _ := fresh(t)
	var kept rowcache.Rows[int]
	has := func(tx domain.Tx, want string) error {
		list, err := kept.All(tx, stored.ReadOnly[int]{Name: "users"})
		got := []int{}
		for _, n := range list {
			got = append(got, *n)
		}
		if fmt.Sprint(got) != want {
			t.Errorf("the rows are %v, want %s", got, want)
		}
		return err
	}
	sees := func(want string) {
		if err := db.View(func(tx domain.Tx) error { return has(tx, want) }); err != nil {
			t.Fatal(err)
		}
	}
	sees("[]")
	put(t, db, "users", "", "b", 2)
	put(t, db, "users", "", "a", 1)
	sees("[1 2]")
	err := db.View(func(old domain.Tx) error {
		put(t, db, "users", "", "a", 3)
		sees("[3 2]")
		return has(old, "[1 2]")
	})
	if err != nil {
		t.Fatal(err)
	}
	update(t, db, func(tx domain.Tx) error {
		if err := tx.Delete("users", "", "b"); err != nil {
			return err
		}
		return has(tx, "[3]")
	})
	sees("[3]")
}
