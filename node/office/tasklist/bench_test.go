package tasklist_test

import (
	"fmt"
	"iter"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/platform/store"
	"serasi/node/platform/vault"
	"serasi/node/tests/tasktest"
)

// BenchmarkTasks is what waits for a social worker who leads forty cases, with a draft
// somewhere, in a balai that has a few cases and in one that has very many. It must not
// matter.
func BenchmarkTasks(b *testing.B) {
	for _, cases := range []int{2_000, 200_000} {
		b.Run(fmt.Sprint(cases), func(b *testing.B) {
			index := crowd(b, cases)
			by := domain.Actor{User: user(domain.Worker), Roles: []domain.Role{domain.Worker}, Unit: "anak"}
			ask := func() {
				page, err := index.TaskItems(b.Context(), by, tasklist.TaskQuery{Limit: 25})
				if err != nil || len(page.Items) != 25 || page.More != 16 {
					b.Fatalf("%d and %d more, %v", len(page.Items), page.More, err)
				}
			}
			ask() // reads everything once
			for b.Loop() {
				ask()
			}
		})
	}
}

// BenchmarkFirstPages is the day and the list of cases in a balai with 20,000 open cases.
func BenchmarkFirstPages(b *testing.B) {
	index := crowd(b, 20_000)
	if err := index.Refresh(b.Context()); err != nil {
		b.Fatal(err)
	}
	for _, role := range []domain.Role{domain.Worker, domain.Head} {
		by := domain.Actor{User: user(role), Roles: []domain.Role{role}, Unit: "anak"}
		b.Run("day of "+string(role), func(b *testing.B) {
			for b.Loop() {
				if _, err := index.Day(b.Context(), by); err != nil {
					b.Fatal(err)
				}
			}
		})
		b.Run("list of "+string(role), func(b *testing.B) {
			for b.Loop() {
				if list, err := index.Worklist(b.Context(), by, tasklist.WorklistQuery{}); err != nil || list.Total != 20_000 {
					b.Fatal(list.Total, err)
				}
			}
		})
	}
}

// crowd is a balai with n open cases, forty of which the worker leads.
func crowd(b *testing.B, n int) *tasklist.Index {
	b.Helper()
	must := func(err error) {
		b.Helper()
		if err != nil {
			b.Fatal(err)
		}
	}
	key := filepath.Join(b.TempDir(), "root.key")
	must(vault.NewFile(key))
	dir := b.TempDir()
	keys, err := vault.Open(filepath.Join(dir, "kek"), vault.File(key))
	must(err)
	db, err := store.Open(store.Config{Dir: dir, Vault: keys, Node: "SRK", Ballast: -1, MinFree: 1})
	must(err)
	b.Cleanup(func() { must(db.Close()) })
	clock := func() time.Time { return now }
	trail := access.AuditTrail{Clock: clock}
	load, err := caseload.New(caseload.Config{
		Base: feature.Base{
			Guard: domain.Guard{Store: db, Authorizer: access.Authorizer{Clock: clock}, Trail: trail},
			Clock: clock, NewID: func() string { return "" }, Balai: "SRK", Zone: time.UTC,
		},
		Index: nobody{}, Blobs: db,
	})
	must(err)
	staff := []domain.UserID{user(domain.Worker), "other"}
	must(db.Update(b.Context(), func(tx domain.Tx) error {
		for _, id := range staff {
			if err := tx.Put(table.Users, domain.NodeOwner, string(id), domain.User{ID: id, Roles: []domain.Role{domain.Worker}}); err != nil {
				return err
			}
		}
		return tx.Put(table.Drafts, fmt.Sprintf("%032x", 1), string(staff[0])+" catatan", caseload.Draft{Form: "catatan", Case: domain.CaseID(fmt.Sprintf("%032x", 1)), By: staff[0], At: now})
	}))
	for from := range slices.Chunk(slices.Collect(upTo(n)), 2_000) {
		must(db.Update(b.Context(), func(tx domain.Tx) error {
			for _, i := range from {
				id := fmt.Sprintf("%032x", i)
				c := domain.Case{ID: domain.CaseID(id), Person: domain.PersonID(id), Number: "SRK-2026-" + id[27:], State: domain.Open, Stage: domain.Access, Lead: staff[min(i/40, 1)], Unit: "anak", Opened: now, Changed: now}
				if err := tx.Put(table.Persons, id, id, domain.Person{ID: c.Person, Cases: []domain.CaseID{c.ID}}); err != nil {
					return err
				}
				if err := tx.Put(table.Cases, id, id, c); err != nil {
					return err
				}
			}
			return nil
		}))
	}
	return tasktest.IndexOver(load)
}

func upTo(n int) iter.Seq[int] {
	return func(yield func(int) bool) {
		for i := range n {
			if !yield(i) {
				return
			}
		}
	}
}

// nobody is a search index that finds nobody.
type nobody struct{}

func (nobody) Put(domain.Entry) error                             { return nil }
func (nobody) Load(iter.Seq[domain.Entry]) error                  { return nil }
func (nobody) Find(domain.Query) []domain.CaseID                  { return nil }
func (nobody) List(domain.Query) ([]domain.CaseID, string, error) { return nil, "", nil }
func (nobody) Doubles(domain.Person, int) []caseload.Match        { return nil }
