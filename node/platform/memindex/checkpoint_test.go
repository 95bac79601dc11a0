package memindex_test

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/memindex"
	"serasi/node/platform/store"
	"serasi/node/platform/vault"
)

// owners fill several batches, and several chunks of the encrypted file.
const owners = 600

// A fixture derives from each owner its note, followed by the note of the owner whom that names.
type fixture struct {
	*testing.T
	*memindex.Checkpoint
	db              *store.DB
	file            string
	now             time.Time
	program, inputs string
	whileDeriving   func(domain.Tx, string) error
}

func newFixture(t *testing.T) *fixture {
	dir := t.TempDir()
	f := &fixture{T: t, file: filepath.Join(dir, "aside"), now: time.Unix(1e9, 0)}
	f.whileDeriving = func(domain.Tx, string) error { return nil }
	f.must(vault.NewFile(filepath.Join(dir, "root")))
	keys, err := vault.Open(filepath.Join(dir, "kek"), vault.File(filepath.Join(dir, "root")))
	f.must(err)
	f.db, err = store.Open(store.Config{Dir: dir, Vault: keys, Ballast: -1, MinFree: 1, Journal: 1 << 20})
	f.must(err)
	t.Cleanup(func() { f.must(f.db.Close()) })
	f.Checkpoint = &memindex.Checkpoint{
		Store: f.db, Zone: time.UTC, Log: slog.New(slog.DiscardHandler),
		Program: func() ([]byte, error) { return []byte(f.program), nil },
		Clock:   func() time.Time { return f.now },
	}
	f.must(f.db.Update(t.Context(), func(tx domain.Tx) (err error) {
		for i := range owners {
			err = errors.Join(err, tx.Put(table.Notes, fmt.Sprint(i), "note", strings.Repeat("Paimin ", 40)))
		}
		return err
	}))
	f.put("1", "see 2")
	f.put("3", "see missing")
	f.db.Watch(f.Wrote)
	f.load()
	return f
}

func (f *fixture) must(err error) {
	f.Helper()
	if err != nil {
		f.Fatal(err)
	}
}

func (f *fixture) put(owner, note string) {
	f.must(f.db.Update(f.Context(), func(tx domain.Tx) error { return tx.Put(table.Notes, owner, "note", note) }))
}

func (f *fixture) part(into map[string]string) *memindex.Part {
	return memindex.Source[string]{
		Inputs: f.inputs,
		Reader: func(tx domain.Tx) (func(memindex.Owner) (*string, error), error) {
			var heading string
			_, err := tx.Get(table.Houses, domain.NodeOwner, "heading", &heading)
			return func(o memindex.Owner) (*string, error) {
				var note, other string
				_, err := tx.Get(table.Notes, o.ID, "note", &note)
				if name, found := strings.CutPrefix(note, "see "); found {
					_, err = tx.Get(table.Notes, name, "note", &other)
				}
				return new(heading + note + other), errors.Join(err, f.whileDeriving(tx, o.ID))
			}, err
		},
		Add:    func(owner string, value *string) { into[owner] += *value },
		Failed: func(owner string, _ error) { into[owner] = "failed" },
	}.Part()
}

func (f *fixture) load() (map[string]string, memindex.Stats) {
	values := map[string]string{}
	stats, err := f.Load(f.Context(), f.part(values))
	f.must(err)
	return values, stats
}

func (f *fixture) content() []byte {
	content, err := os.ReadFile(f.file)
	f.must(err)
	return content
}

func TestALoadDerivesExactlyWhatMayHaveChanged(t *testing.T) {
	update := func(write func(domain.Tx) error) func(*fixture) {
		return func(f *fixture) { f.must(f.db.Update(f.Context(), write)) }
	}
	for name, tt := range map[string]struct {
		change  func(*fixture)
		derived int
	}{
		"a year without power":     {func(f *fixture) { f.now = f.now.AddDate(1, 0, 0) }, 0},
		"a row":                    {func(f *fixture) { f.put("7", "new") }, 1},
		"a removed row":            {update(func(tx domain.Tx) error { return tx.Delete(table.Notes, "7", "note") }), 1},
		"a row that another read":  {func(f *fixture) { f.put("2", "new") }, 2},
		"a row that was missing":   {func(f *fixture) { f.put("missing", "new") }, 2},
		"a row that all depend on": {update(func(tx domain.Tx) error { return tx.Put(table.Houses, "", "heading", "new") }), owners},
		"a row that nobody read":   {update(func(tx domain.Tx) error { return tx.Put(table.Houses, "", "other", "new") }), 0},
		"another build":            {func(f *fixture) { f.program = "next" }, owners},
		"other inputs":             {func(f *fixture) { f.inputs = "other" }, owners},
		"another zone":             {func(f *fixture) { f.Zone = time.FixedZone("WIT", 9*3600) }, owners},
		"a clock set back":         {func(f *fixture) { f.now = f.now.Add(-time.Hour) }, owners},
		"a file cut short":         {func(f *fixture) { f.must(os.Truncate(f.file, 120)) }, owners},
		"no file and a full disk": {func(f *fixture) {
			f.db.RemoveCache()
			f.db.SetMinFree(1 << 62)
		}, owners},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			tt.change(f)
			got, stats := f.load()
			f.db.RemoveCache()
			if want, _ := f.load(); stats.Derived != tt.derived || len(got) < owners || !maps.Equal(got, want) {
				t.Errorf("%+v, want %d derived; equal to a rebuild: %v", stats, tt.derived, maps.Equal(got, want))
			}
		})
	}
}

func TestDamageCostsOnlyTheRecordsBehindIt(t *testing.T) {
	f := newFixture(t)
	want, _ := f.load()
	content := f.content()
	content[len(content)/2] ^= 1
	f.must(os.WriteFile(f.file, content, 0o600))
	got, stats := f.load()
	if !maps.Equal(got, want) || stats.Reused == 0 || stats.Derived == 0 || !f.SaveIsDue(f.part(nil)) {
		t.Errorf("%+v; equal: %v", stats, maps.Equal(got, want))
	}
}

func TestFailuresAndScansAreNotKept(t *testing.T) {
	f := newFixture(t)
	f.whileDeriving = func(tx domain.Tx, owner string) error {
		switch owner {
		case "5":
			return errors.New("unreadable")
		case "6":
			return tx.All(table.Notes, func(string, string, func(any) error) (bool, error) { return false, nil })
		}
		return nil
	}
	f.db.RemoveCache()
	f.load()
	if got, stats := f.load(); stats.Derived != 2 || got["5"] != "failed" {
		t.Errorf("%+v, %q", stats, got["5"])
	}
}

func TestEachReadOfAPersonGetsItsOwnCopy(t *testing.T) {
	f := newFixture(t)
	f.must(f.db.Update(t.Context(), func(tx domain.Tx) error {
		for _, owner := range []string{"7", "8"} {
			p := domain.Person{ID: "p", Claims: []domain.IdentityDetail{{Value: owner}}, Cases: []domain.CaseID{"c"}}
			if err := tx.Put(table.Persons, owner, "p", p); err != nil {
				return err
			}
		}
		return nil
	}))
	f.whileDeriving = func(tx domain.Tx, owner string) error {
		for _, read := range [][2]string{{owner, "p"}, {owner, "p"}, {"7", "p"}, {owner, "other"}, {owner, "p"}} {
			var p domain.Person
			found, err := tx.Get(table.Persons, read[0], read[1], &p)
			exists := (read[0] == "7" || read[0] == "8") && read[1] == "p"
			if err != nil || found != exists || found && (p.Claims[0].Value != read[0] || p.Cases[0] != "c") {
				t.Errorf("%s reads %v: %v, %+v, %v", owner, read, found, p, err)
			}
			clear(p.Claims)
			clear(p.Cases)
		}
		return nil
	}
	f.db.RemoveCache()
	if _, stats := f.load(); stats.Derived != owners {
		t.Errorf("%+v, want %d derived", stats, owners)
	}
}

func TestNoCheckpointOutlivesAnErasure(t *testing.T) {
	f := newFixture(t)
	noFile := func(when string) {
		if _, err := os.Stat(f.file); !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("the file %s: %v", when, err)
		}
	}
	before := f.content()
	if bytes.Contains(before, []byte("Paimin")) {
		t.Error("the file is not encrypted")
	}
	f.must(f.db.Shred(t.Context(), "7"))
	noFile("after an erasure")
	f.must(os.WriteFile(f.file, before, 0o600))
	if got, stats := f.load(); stats.Reused > 0 || got["7"] != "" {
		t.Errorf("a copy from before the erasure opens: %+v", stats)
	}

	// The erasure above has started a compaction, which waits for readers and holds up the next erasure.
	// This one is made from inside a read, so it needs a store of its own.
	f = newFixture(t)
	f.put("8", "about to be erased")
	erase := sync.OnceValue(func() error { return f.db.Shred(t.Context(), "8") })
	f.whileDeriving = func(domain.Tx, string) error { return erase() }
	if _, err := f.Save(t.Context(), f.part(nil)); !errors.Is(err, store.ErrErasedMeanwhile) {
		t.Errorf("a save during an erasure: %v", err)
	}
	noFile("that was written during an erasure")
}

func TestWhenASaveIsDue(t *testing.T) {
	f := newFixture(t)
	notDue := func(when string) {
		if f.SaveIsDue(f.part(nil)) {
			t.Errorf("a save is due %s", when)
		}
	}
	saves := func(when string, want int) {
		due := f.SaveIsDue(f.part(nil))
		if stats, err := f.Save(t.Context(), f.part(nil)); !due || err != nil || stats.Derived != want {
			t.Errorf("%s: due %v, %+v, %v", when, due, stats, err)
		}
		notDue("again " + when)
	}
	f.put("7", "new")
	notDue("right after one change")
	f.now = f.now.Add(time.Hour)
	saves("an hour after a change", 1)
	for i := range 100 {
		f.put(fmt.Sprint(100+i), "new")
	}
	saves("after many changes", 100)
	f.now = f.now.AddDate(0, 0, 8)
	saves("after a week", owners)
	f.must(f.db.Shred(t.Context(), "7"))
	saves("after an erasure", owners-1)
}
