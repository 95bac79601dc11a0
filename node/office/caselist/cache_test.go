package caselist

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
	"serasi/node/platform/store"
	"serasi/node/platform/vault"
)

func openStore(t *testing.T) *store.DB {
	t.Helper()
	dir, key := t.TempDir(), filepath.Join(t.TempDir(), "root.key")
	must(t, vault.NewFile(key))
	keys, err := vault.Open(filepath.Join(dir, "kek"), vault.File(key))
	must(t, err)
	db, err := store.Open(store.Config{Dir: dir, Vault: keys, Node: "SRK", Ballast: -1, MinFree: 1, Journal: 1 << 20})
	must(t, err)
	t.Cleanup(func() { must(t, db.Close()) })
	return db
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// The handle of the people is pointed at a table that the list has never read.
func TestAPlantedReadOfANewTableIsFollowed(t *testing.T) {
	domain.PersonsTable.Name = table.Inquiries
	t.Cleanup(func() { domain.PersonsTable.Name = table.Persons })
	db := openStore(t)
	s := New(Config{Base: feature.Base{Balai: "SRK", Zone: time.UTC}})
	c := domain.Case{ID: domain.CaseID(strings.Repeat("c", 32)), Person: "p", State: domain.Open}
	must(t, db.Update(t.Context(), func(tx domain.Tx) error { return domain.CasesTable.Put(tx, c.ID, c.ID, c) }))
	for _, born := range []domain.Day{"1960-01-05", "1970-02-06"} {
		p := domain.Person{ID: c.Person, Claims: []domain.IdentityDetail{{Kind: domain.DetailBorn, Value: string(born)}}}
		must(t, db.Update(t.Context(), func(tx domain.Tx) error { return domain.PersonsTable.Put(tx, c.ID, p.ID, p) }))
		var x *index
		must(t, db.View(func(tx domain.Tx) (err error) {
			x, err = s.currentIndex(t.Context(), tx)
			return err
		}))
		if got, want := x.rows[0].bornFirst, dayOf(born.In(time.UTC)).date(); got != want {
			t.Errorf("the list has the date of birth %v, want %v", got, want)
		}
	}
}
