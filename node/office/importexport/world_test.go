package importexport_test

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"log/slog"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"go.uber.org/goleak"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/office/importexport"
	"serasi/node/office/report"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/platform/store"
	"serasi/node/platform/vault"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

var (
	head   = actor("a", domain.Head)
	worker = actor("b", domain.Worker)
	chief  = actor("c", domain.Supervisor)
	admin  = actor("d", domain.AdminIT)
)

func actor(letter string, role domain.Role) domain.Actor {
	return domain.Actor{
		User: domain.UserID(strings.Repeat(letter, 32)), Name: "Orang " + letter, Roles: []domain.Role{role}, Unit: "anak", StepUp: true, Via: "web",
	}
}

// world is a balai with a store on the disk, the use cases on cases and the
// desk.
type world struct {
	testing.TB
	db    *store.DB
	cases *caseload.Cases
	index *index
	desk  *importexport.Service
	now   time.Time
	conf  importexport.Config

	report report.Report   // of every month
	served []domain.CaseID // in every month

	mu  sync.Mutex // guards ids
	ids int
}

func newWorld(t testing.TB) *world {
	t.Helper()
	w := &world{TB: t, now: time.Date(2026, 11, 22, 9, 0, 0, 0, time.FixedZone("WIB", 7*3600)), index: &index{names: map[string]domain.CaseID{}}}
	w.db = openStore(t)
	clock := func() time.Time { return w.now }
	trail := access.AuditTrail{Clock: clock}
	var err error
	w.cases, err = caseload.New(caseload.Config{
		Base: feature.Base{
			Guard: domain.Guard{Store: w.db, Authorizer: access.Authorizer{}, Trail: trail},
			Clock: clock, NewID: w.id, Balai: "SRK", Zone: w.now.Location(),
		},
		Index: w.index, Blobs: w.db,
	})
	w.must(err)
	w.must(w.cases.Rebuild(t.Context(), nil))
	w.conf = importexport.Config{
		Base: feature.Base{
			Guard: domain.Guard{Store: domaintest.NoScans(w.db, table.Imports), Authorizer: access.Authorizer{}, Trail: trail},
			Shred: w.db.Shred, Clock: clock, NewID: w.id, Balai: "SRK", Zone: w.now.Location(), Log: slog.New(slog.DiscardHandler),
		},
		Cases:           w.cases,
		Files:           w.db,
		FindDuplicates:  w.index.Doubles,
		RemoveFromIndex: w.index.forget,
		Report: func(_ context.Context, _ domain.Actor, _ report.Month, outside bool) (report.Report, error) {
			if !outside {
				return report.Report{}, errors.New("what leaves the balai hides nothing")
			}
			return w.report, nil
		},
		ServedCases: func(domain.Tx, report.Month) ([]domain.CaseID, error) { return w.served, nil },
		ExportCase:  w.cases.Export,
	}
	w.desk, err = importexport.New(w.conf)
	w.must(err)
	return w
}

func openStore(t testing.TB) *store.DB {
	t.Helper()
	dir, key := t.TempDir(), filepath.Join(t.TempDir(), "root.key")
	if err := vault.NewFile(key); err != nil {
		t.Fatal(err)
	}
	v, err := vault.Open(filepath.Join(dir, "kek"), vault.File(key))
	if err != nil {
		t.Fatal(err)
	}
	db, err := store.Open(store.Config{Dir: dir, Vault: v, Node: "SRK", Ballast: -1, MinFree: 1, Journal: 1 << 20})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := db.Close(); err != nil {
			t.Error(err)
		}
	})
	return db
}

func (w *world) id() string {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.ids++
	return fmt.Sprintf("%032x", w.ids)
}

func (w *world) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

// run lets the desk work until the test ends.
func (w *world) run() {
	w.Helper()
	ctx, stop := context.WithCancel(context.Background())
	var all sync.WaitGroup
	all.Go(func() { w.desk.Run(ctx) })
	w.Cleanup(func() {
		stop()
		all.Wait()
	})
}

// upload uploads a table and says what its columns are, as guessed.
func (w *world) upload(file string) importexport.Upload {
	w.Helper()
	u, err := w.desk.Upload(w.Context(), chief, "", "daftar.csv", strings.NewReader(file))
	w.must(err)
	u, err = w.desk.Map(w.Context(), chief, u.ID, u.Version, importexport.Mapping{Targets: u.Targets, Defaults: u.Defaults})
	w.must(err)
	return w.wait(u)
}

// wait returns the import once the work on it has ended.
func (w *world) wait(u importexport.Upload) importexport.Upload {
	w.Helper()
	u, err := w.desk.Get(w.Context(), chief, u.ID, importexport.GetOptions{Wait: time.Minute})
	w.must(err)
	if u.Working() {
		w.Fatalf("gave up waiting: %+v", u)
	}
	return u
}

func (w *world) rows(u importexport.Upload, state string) []importexport.ImportRow {
	w.Helper()
	var out []importexport.ImportRow
	cursor, reader := "", chief
	reader.Grants = domain.ConfidentialityGroups // to see the cases of confidential rows
	for {
		page, err := w.desk.Rows(w.Context(), reader, u.ID, state, cursor, 0)
		w.must(err)
		out = append(out, page.Items...)
		if cursor = page.Next; cursor == "" {
			return out
		}
	}
}

func (w *world) count(t table.Name) (n int) {
	w.Helper()
	w.must(w.db.View(func(tx domain.Tx) error {
		return tx.All(t, func(string, string, func(any) error) (bool, error) {
			n++
			return true, nil
		})
	}))
	return n
}

// stored returns all rows of a table as they are kept.
func (w *world) stored(t table.Name) (text string) {
	w.Helper()
	w.must(w.db.View(func(tx domain.Tx) error {
		return tx.All(t, func(_, _ string, decode func(any) error) (bool, error) {
			var row any
			err := decode(&row)
			text += fmt.Sprint(row)
			return true, err
		})
	}))
	return text
}

// index knows people by name.
type index struct {
	mu    sync.Mutex // guards names
	names map[string]domain.CaseID
}

func (x *index) Put(e domain.Entry) error {
	x.mu.Lock()
	defer x.mu.Unlock()
	for _, n := range e.Names {
		x.names[n] = e.ID
	}
	return nil
}

func (x *index) Load(entries iter.Seq[domain.Entry]) error {
	for e := range entries {
		if err := x.Put(e); err != nil {
			return err
		}
	}
	return nil
}

func (x *index) forget(id domain.CaseID) {
	x.mu.Lock()
	defer x.mu.Unlock()
	for n, have := range x.names {
		if have == id {
			delete(x.names, n)
		}
	}
}

func (x *index) Find(domain.Query) []domain.CaseID { return nil }

func (x *index) List(domain.Query) (ids []domain.CaseID, _ string, _ error) {
	x.mu.Lock()
	defer x.mu.Unlock()
	return slices.Sorted(maps.Values(x.names)), "", nil
}

func (x *index) Doubles(p domain.Person, _ int) []caseload.Match {
	x.mu.Lock()
	defer x.mu.Unlock()
	if id, ok := x.names[p.Name()]; ok {
		return []caseload.Match{{Case: id, Strong: true, Reasons: []string{"name"}}}
	}
	return nil
}

func isKind(err error, kind domain.ErrorKind) bool { return errors.Is(err, kind) }
