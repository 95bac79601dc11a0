package store_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/store"
	"serasi/node/platform/vault"
	"serasi/node/tests/nodetest/wait"
)

func TestMain(m *testing.M) { wait.Main(m) }

// rootFile makes a root key beside dir, as another disk would hold it.
func rootFile(t testing.TB) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "root.key")
	if err := vault.NewFile(path); err != nil {
		t.Fatal(err)
	}
	return path
}

// roots remembers which root key belongs to which folder.
var roots sync.Map

func root(c store.Config) string {
	path, _ := roots.Load(c.Dir)
	return path.(string)
}

func openVault(t testing.TB, dir, root string) *vault.Vault {
	t.Helper()
	v, err := vault.Open(filepath.Join(dir, "kek"), vault.File(root))
	if err != nil {
		t.Fatal(err)
	}
	return v
}

// config is that of a small store in dir.
func config(t testing.TB, dir, root string) store.Config {
	roots.Store(dir, root)
	return store.Config{Dir: dir, Vault: openVault(t, dir, root), Node: "SRK", Ballast: 1 << 20, MinFree: 1, Mmap: -1, Journal: 64 << 10}
}

// open opens a store that is checked and closed when the test ends.
func open(t testing.TB, c store.Config) *store.DB {
	t.Helper()
	db, err := store.Open(c)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if !db.Stats().Stopped {
			mustBeSound(t, db)
		}
		if err := db.Close(); err != nil && !db.Stats().Stopped {
			t.Errorf("close: %v", err)
		}
	})
	return db
}

func mustBeSound(t testing.TB, db *store.DB) {
	t.Helper()
	r, err := db.Check(context.Background())
	if kind, _ := domain.Explain(err); kind == domain.Unavailable {
		return // closed by the test
	}
	if err != nil || !r.Sound() {
		t.Errorf("check: %v, %v", err, r.Faults)
	}
	if places, err := db.Altered(); err != nil || places > 0 {
		t.Errorf("the marks do not fit in %d places: %v", places, err)
	}
}

func fresh(t testing.TB) (*store.DB, store.Config) {
	t.Helper()
	c := config(t, t.TempDir(), rootFile(t))
	return open(t, c), c
}

func update(t testing.TB, db *store.DB, f func(domain.Tx) error) {
	t.Helper()
	if err := db.Update(context.Background(), f); err != nil {
		t.Fatal(err)
	}
}

func put(t testing.TB, db *store.DB, table table.Name, owner, id string, v any) {
	t.Helper()
	update(t, db, func(tx domain.Tx) error { return tx.Put(table, owner, id, v) })
}

func get[T any](t testing.TB, db *store.DB, table table.Name, owner, id string) (v T, found bool) {
	t.Helper()
	err := db.View(func(tx domain.Tx) (err error) {
		found, err = tx.Get(table, owner, id, &v)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return v, found
}

func TestRowsSurviveARestart(t *testing.T) {
	dir, root := t.TempDir(), rootFile(t)
	c := config(t, dir, root)
	db, err := store.Open(c)
	if err != nil {
		t.Fatal(err)
	}
	want := domain.Case{ID: "c1", Number: "SRK-2026-00001", State: domain.Open, Need: strings.Repeat("kursi roda ", 300)}
	put(t, db, table.Cases, "c1", "c1", want)
	put(t, db, table.Users, domain.NodeOwner, "u1", "x")
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	if err := db.Update(t.Context(), func(domain.Tx) error { return nil }); !errors.Is(err, domain.Unavailable) {
		t.Errorf("Update after Close returned %v, want Unavailable", err)
	}
	c.Vault = openVault(t, dir, root)
	db = open(t, c)
	got, found := get[domain.Case](t, db, table.Cases, "c1", "c1")
	if !found || got.Need != want.Need {
		t.Errorf("case came back as %v %+v", found, got)
	}
	if db.Stats().Unclean {
		t.Error("a store that was closed in order says it was not")
	}
}

func TestAFailedUpdateLeavesNothing(t *testing.T) {
	db, _ := fresh(t)
	put(t, db, table.Notes, "c1", "n1", 1)
	boom := errors.New("boom")
	var after int
	err := db.Update(t.Context(), func(tx domain.Tx) error {
		tx.After(func() { after++ })
		return errors.Join(
			tx.Put(table.Notes, "c1", "n1", 2),
			tx.Put(table.Notes, "c1", "n2", 2),
			tx.Put(table.Notes, "c2", "n3", 2),
			tx.Delete(table.Notes, "c1", "n1"),
			boom)
	})
	if !errors.Is(err, boom) || after != 0 {
		t.Errorf("Update returned %v and ran %d After functions, want its function's error and none", err, after)
	}
	if v, found := get[int](t, db, table.Notes, "c1", "n1"); !found || v != 1 {
		t.Errorf("after the failed update n1 is %d (found: %v), want 1", v, found)
	}
	for _, at := range [][2]string{{"c1", "n2"}, {"c2", "n3"}} {
		if _, found := get[int](t, db, table.Notes, at[0], at[1]); found {
			t.Errorf("row %v of the failed update was stored", at)
		}
	}
}

// TestConcurrentUpdatesShareOneCommit holds the writer while updates of all kinds queue up,
// so that they share a commit, and looks at what each saw and left.
func TestConcurrentUpdatesShareOneCommit(t *testing.T) {
	db, _ := fresh(t)
	put(t, db, table.Notes, "c1", "a", 0)
	gate, held := make(chan struct{}), make(chan struct{})
	var wg sync.WaitGroup
	wg.Go(func() {
		_ = db.Update(context.Background(), func(domain.Tx) error { close(held); <-gate; return nil })
	})
	<-held
	boom := errors.New("boom")
	errs := make([]error, 40)
	before := db.Stats()
	cancelled, cancel := context.WithCancel(t.Context())
	for i := range errs {
		wg.Go(func() {
			ctx := context.Background()
			if i == 7 {
				ctx = cancelled
			}
			errs[i] = db.Update(ctx, func(tx domain.Tx) error { return countThenEnd(tx, i, boom) })
		})
	}
	wait.For(t, "the queue", func() bool { return store.Queued(db) == len(errs) })
	cancel()
	wait.For(t, "the cancelled one", func() bool { return store.Cancelled(db) == 1 })
	wait.For(t, "the end of the time to join the blocking update", func() bool { return !store.TakesLateUpdates(db) })
	close(gate)
	wg.Wait()
	kept := checkOutcomes(t, errs, boom)
	if n, _ := get[int](t, db, table.Notes, "c1", "a"); n != kept {
		t.Errorf("%d updates counted, want %d", n, kept)
	}
	// The writer counts a commit only after it has answered the callers.
	wait.For(t, "the count of all updates", func() bool { return db.Stats().Updates-before.Updates > uint64(len(errs)) })
	if got := db.Stats().Commits - before.Commits; got != 2 {
		t.Errorf("%d commits, want one for the blocking update and one for all others", got)
	}
}

// countThenEnd adds one to a counter. Depending on i, it then fails with boom, panics or writes a row of its own.
func countThenEnd(tx domain.Tx, i int, boom error) error {
	var n int
	if _, err := tx.Get(table.Notes, "c1", "a", &n); err != nil {
		return err
	}
	if err := tx.Put(table.Notes, "c1", "a", n+1); err != nil {
		return err
	}
	switch i % 4 {
	case 1:
		return boom
	case 2:
		panic("no")
	}
	return tx.Put(table.Notes, "c1", fmt.Sprintf("b%02d", i), n)
}

// checkOutcomes checks what each update of TestConcurrentUpdatesShareOneCommit returned, and returns how many must have been stored.
func checkOutcomes(t *testing.T, errs []error, boom error) int {
	t.Helper()
	kept := 0
	for i, err := range errs {
		switch {
		case i == 7:
			if !errors.Is(err, context.Canceled) {
				t.Errorf("the cancelled update returned %v, want context.Canceled", err)
			}
		case i%4 == 1:
			if !errors.Is(err, boom) {
				t.Errorf("%d: %v", i, err)
			}
		case i%4 == 2:
			if err == nil || strings.Contains(err.Error(), "no)") {
				t.Errorf("the update that panicked returned %v, want an error without the panic's text", err)
			}
		default:
			kept++
			if err != nil {
				t.Errorf("%d: %v", i, err)
			}
		}
	}
	return kept
}

func TestReadsMergeUncommittedAndStoredRows(t *testing.T) {
	db, _ := fresh(t)
	update(t, db, func(tx domain.Tx) error {
		for _, id := range []string{"b", "d", "f", "h"} {
			if err := tx.Put(table.Notes, "c1", id, "file"); err != nil {
				return err
			}
		}
		return errors.Join(tx.Put(table.Notes, "c", "1x", "other"), tx.Put(table.Notes, "c11", "x", "other"))
	})
	err := db.Update(t.Context(), func(tx domain.Tx) error {
		err := errors.Join(
			tx.Put(table.Notes, "c1", "e", "new"), tx.Put(table.Notes, "c1", "a", "new"),
			tx.Put(table.Notes, "c1", "d", "new"), tx.Delete(table.Notes, "c1", "h"),
			tx.Delete(table.Notes, "c1", "nothing"), tx.Put(table.Notes, "c1", "z", "gone"), tx.Delete(table.Notes, "c1", "z"))
		if err != nil {
			return err
		}
		for from, want := range map[string]string{"": "a=new b=file d=new e=new f=file", "c": "d=new e=new f=file", "d": "d=new e=new f=file", "g": ""} {
			if got := shelf(t, tx, "c1", from); got != want {
				t.Errorf("from %q: %s, want %s", from, got, want)
			}
		}
		if last, err := tx.Last(table.Notes, "c1"); last != "f" || err != nil {
			t.Errorf("Last = %q, %v; want f", last, err)
		}
		return errors.New("take it back")
	})
	if err == nil {
		t.Fatal("Update returned nil, want its function's error")
	}
	err = db.View(func(tx domain.Tx) error {
		if got, want := shelf(t, tx, "c1", ""), "b=file d=file f=file h=file"; got != want {
			t.Errorf("afterwards %s, want %s", got, want)
		}
		if last, _ := tx.Last(table.Notes, "c1"); last != "h" {
			t.Errorf("after the rollback Last = %q, want h", last)
		}
		if last, _ := tx.Last(table.Notes, "nobody"); last != "" {
			t.Errorf("Last of an owner without rows = %q, want it empty", last)
		}
		return tx.Put(table.Notes, "c1", "x", 1)
	})
	if err == nil {
		t.Error("a write in a view succeeded")
	}
}

func shelf(t *testing.T, tx domain.Tx, owner, from string) string {
	t.Helper()
	var got []string
	err := tx.Each(table.Notes, owner, from, func(id string, decode func(any) error) (bool, error) {
		var v string
		err := decode(&v)
		got = append(got, id+"="+v)
		return true, err
	})
	if err != nil {
		t.Error(err)
	}
	return strings.Join(got, " ")
}

func TestAllVisitsEachRowOnce(t *testing.T) {
	db, _ := fresh(t)
	var want []string
	update(t, db, func(tx domain.Tx) error {
		for i := range 60 {
			owner := fmt.Sprintf("case%02d", i)
			want = append(want, owner)
			err := errors.Join(tx.Put(table.Cases, owner, owner, i), tx.Put(table.Audit, domain.NodeOwner, owner, i))
			for n := range i % 30 { // some owners have many other rows
				err = errors.Join(err, tx.Put(table.Notes, owner, fmt.Sprint(n), n), tx.Put(table.Documents, owner, fmt.Sprint(n), n))
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
	all := func(tx domain.Tx, table table.Name) (owners []string) {
		err := tx.All(table, func(owner, id string, decode func(any) error) (bool, error) {
			var n int
			owners = append(owners, owner)
			return true, decode(&n)
		})
		if err != nil {
			t.Error(err)
		}
		slices.Sort(owners)
		return owners
	}
	err := db.View(func(tx domain.Tx) error {
		if got := all(tx, table.Cases); !slices.Equal(got, want) {
			t.Errorf("All visited the wrong cases: %v", got)
		}
		if got := all(tx, table.Audit); len(got) != 60 || got[59] != "" {
			t.Errorf("All visited %v in the audit table, want 60 rows of the node", got)
		}
		if got := all(tx, table.Correspondence); got != nil {
			t.Errorf("All visited %v in an empty table", got)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	_ = db.Update(t.Context(), func(tx domain.Tx) error {
		err := errors.Join(tx.Delete(table.Cases, "case00", "case00"), tx.Put(table.Cases, "case99", "case99", 1), tx.Put(table.Cases, "case01", "case01", 2))
		got, want := all(tx, table.Cases), append(slices.Clone(want[1:]), "case99")
		if !slices.Equal(got, want) {
			t.Errorf("inside an update, All visited the wrong rows: %v", got)
		}
		n := 0
		err = errors.Join(err, tx.All(table.Cases, func(string, string, func(any) error) (bool, error) { n++; return n < 5, nil }))
		if n != 5 {
			t.Errorf("All visited %d rows, want it to stop after 5", n)
		}
		return errors.Join(err, errors.New("take it back"))
	})
}

func TestSecondOpenGivesUp(t *testing.T) {
	_, c := fresh(t)
	if _, err := store.Open(c); err == nil || !strings.Contains(err.Error(), "another process") {
		t.Errorf("the second Open returned %v, want an error that names another process", err)
	}
}

func TestConfigReportsEveryInvalidField(t *testing.T) {
	_, err := store.Open(store.Config{MaxBlob: -1})
	for _, word := range []string{"Dir", "Vault", "MaxBlob"} {
		if err == nil || !strings.Contains(err.Error(), word) {
			t.Errorf("%v does not name %s", err, word)
		}
	}
}

func TestATransactionEndsWithItsFunction(t *testing.T) {
	db, _ := fresh(t)
	var kept domain.Tx
	update(t, db, func(tx domain.Tx) error { kept = tx; return nil })
	if err := kept.Put(table.Notes, "c1", "n1", 1); err == nil {
		t.Error("a transaction outlived its function")
	}
}

func goexit() { runtime.Goexit() }

func TestStoreStopsWhenATransactionEndsItsWriter(t *testing.T) {
	c := config(t, t.TempDir(), rootFile(t))
	db, err := store.Open(c)
	if err != nil {
		t.Fatal(err)
	}
	ends := make(chan error)
	go func() { ends <- db.Update(context.Background(), func(domain.Tx) error { goexit(); return nil }) }()
	if err := <-ends; !errors.Is(err, domain.Unavailable) {
		t.Errorf("the update that ended the writer returned %v, want Unavailable", err)
	}
	if err := db.Update(t.Context(), func(domain.Tx) error { return nil }); err == nil {
		t.Error("the store goes on without a writer")
	}
	if err := db.Close(); err != nil {
		t.Error(err)
	}
	if entries, _ := os.ReadDir(c.Dir); len(entries) == 0 {
		t.Error("the store's folder is empty")
	}
}
