package store_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"go.etcd.io/bbolt"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/recoverykey"
	"serasi/node/platform/store"
	"serasi/testdata/long"
)

const pageSize = 4096

// A copiedStore is an open store, with what it holds and the pieces that its backup peers have.
type copiedStore struct {
	filledStore
	t      *testing.T
	db     *store.DB
	scan   string // a document of the node
	pieces [][]byte
	at     store.Point
}

// newSmallStore returns a closed store. Some of its owners share a page, some fill several, and one has a row larger than a page.
func newSmallStore(t *testing.T) copiedStore {
	s := copiedStore{t: t, filledStore: filledStore{dir: t.TempDir(), root: rootFile(t), rows: map[shelfOfRows]map[string]string{}}}
	var err error
	if s.recipient, s.identity, err = recoverykey.New(); err != nil {
		t.Fatal(err)
	}
	s.open()
	s.appendRows(shelfOfRows{table.Users, domain.NodeOwner}, 30, 200)
	for i := range 12 {
		s.appendRows(shelfOfRows{table.Notes, fmt.Sprintf("case-%03d", i)}, 1+i%3*i, 200)
	}
	s.appendRows(shelfOfRows{table.Notes, "case-004"}, 6, 900)
	if s.scan, _, _, err = s.db.PutBlob(t.Context(), domain.NodeOwner, strings.NewReader("an agreement")); err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(s.db.Compact(t.Context()), s.db.Close()); err != nil {
		t.Fatal(err)
	}
	return s
}

func (s *copiedStore) config() store.Config {
	c := config(s.t, s.dir, s.root)
	c.Ballast = pageSize
	c.Journal = 256 << 10 // no checkpoint moves pages, or runs while the folder is copied
	return c
}

func (s *copiedStore) open() { s.db = openUnchecked(s.t, s.config()) }

func (s *copiedStore) restart() {
	if err := s.db.Close(); err != nil {
		s.t.Fatal(err)
	}
	s.open()
}

// appendRows accepts that a damaged store refuses them.
func (s *copiedStore) appendRows(to shelfOfRows, count, size int) {
	rows := map[string]string{}
	maps.Copy(rows, s.rows[to])
	err := s.db.Update(s.t.Context(), func(tx domain.Tx) (err error) {
		for range count {
			id := fmt.Sprintf("%04d", len(rows))
			rows[id] = to.owner + id + strings.Repeat("x", size)
			err = errors.Join(err, tx.Put(to.table, to.owner, id, rows[id]))
		}
		return err
	})
	switch {
	case err == nil:
		s.rows[to] = rows
	case s.db.Damage() == nil || !errors.Is(err, store.ErrDamaged):
		s.t.Fatal(err)
	}
}

func (s *copiedStore) writeToEachOwner() {
	for to := range s.rows {
		s.appendRows(to, 1, 10)
	}
	text, cut, _, err := s.db.CutBatch(s.t.Context(), s.at, nil)
	if err != nil {
		s.t.Fatal(err)
	}
	s.pieces, s.at = append(s.pieces, text), cut.At
}

// restoreCopy requires that the pieces have all rows.
func (s *copiedStore) restoreCopy() *store.DB {
	c, err := replay(s.t, s.db, s.pieces...)
	if err != nil {
		s.t.Fatal(err)
	}
	restored := openUnchecked(s.t, config(s.t, c.Dir, root(c)))
	if refused := s.compare(s.t, restored); refused > 0 {
		s.t.Fatalf("the copy lacks %d shelves", refused)
	}
	return restored
}

// restoreBackups requires that both kinds of backup open, and lack no more than the store.
func (s *copiedStore) restoreBackups() {
	var complete, daily bytes.Buffer
	_, err := s.db.Backup(s.t.Context(), &complete, s.recipient)
	_, also := s.db.Snapshot(s.t.Context(), &daily, s.recipient, noArchive{})
	if err := errors.Join(err, also); err != nil {
		s.t.Fatal(err)
	}
	want := s.compare(s.t, s.db)
	withoutDocuments := store.SnapshotDocuments{Missing: func(int) error { return nil }}
	for _, backup := range []io.Reader{&complete, &daily} {
		c := config(s.t, s.t.TempDir(), s.root)
		if _, err := store.Restore(s.t.Context(), c, backup, s.identity, withoutDocuments); err != nil {
			s.t.Fatal(err)
		}
		if got := s.compare(s.t, openUnchecked(s.t, c)); got != want {
			s.t.Fatalf("a backup lacks %d shelves, and the store %d", got, want)
		}
	}
}

// repair requires that all rows and the document are back afterwards.
func (s *copiedStore) repair() {
	s.restart()
	if d := s.db.Damage(); d != nil && d.Unplaced {
		s.t.Fatal("the store no longer knows where its gaps are")
	}
	filled, err := store.FillGaps(s.t.Context(), s.db, s.restoreCopy(), false)
	if err != nil || filled.MissingCases > 0 {
		s.t.Fatalf("filled %+v: %v", filled, err)
	}
	s.restart()
	mustBeSound(s.t, s.db)
	if refused := s.compare(s.t, s.db); refused > 0 {
		s.t.Fatalf("%d shelves are still refused", refused)
	}
	requireScan(s.t, s.db, s.scan, "an agreement")
}

func requireScan(t *testing.T, db *store.DB, name, want string) {
	t.Helper()
	content, err := db.OpenBlob(domain.NodeOwner, name)
	if err != nil {
		t.Fatal(err)
	}
	got, err := io.ReadAll(content)
	if err := errors.Join(err, content.Close()); err != nil || string(got) != want {
		t.Fatalf("the node's document is %q: %v", got, err)
	}
}

func zeroPage(t *testing.T, dir string, page int) {
	file, err := os.OpenFile(filepath.Join(dir, "node.db"), os.O_WRONLY, 0)
	if err != nil {
		t.Fatal(err)
	}
	_, err = file.WriteAt(make([]byte, pageSize), int64(page)*pageSize)
	if err := errors.Join(err, file.Close()); err != nil {
		t.Fatal(err)
	}
}

func TestBackupsAndTheRepairOutliveTheLossOfAnyPage(t *testing.T) {
	long.Test(t)
	long.SkipWithRace(t)
	sound := newSmallStore(t)
	content, err := os.ReadFile(filepath.Join(sound.dir, "node.db"))
	if err != nil {
		t.Fatal(err)
	}
	for page := 2; page*pageSize < len(bytes.TrimRight(content, "\x00")); page++ { // the first two only say which commit counts
		for _, state := range statesOfWork {
			sound.outliveLossOf(t, page, state, false)
		}
	}
}

var statesOfWork = []string{"idle", "at work", "after a power cut"}

// outliveLossOf takes a copy of a closed store through the loss of a page, further work, backups and the repair.
func (s *copiedStore) outliveLossOf(t *testing.T, page int, state string, losesAll bool) {
	t.Run(fmt.Sprint(page, " ", state), func(t *testing.T) {
		s := *s
		s.t, s.dir, s.rows = t, copyDir(t, s.dir), maps.Clone(s.rows)
		goesOn := s.losePage(page, state)
		if losesAll && (!goesOn || s.compare(t, s.db) != len(s.rows)) {
			t.Fatal("the store has stopped, or has not lost rows of each owner")
		}
		if !goesOn {
			return
		}
		s.writeToEachOwner()
		s.restoreBackups()
		s.repair()
		s.writeToEachOwner()
		s.restoreCopy()
	})
}

// losePage reports whether the store goes on. If not, a repair replaces it as a whole.
func (s *copiedStore) losePage(page int, state string) (goesOn bool) {
	s.open()
	pieces, cut := cutBase(s.t, s.db)
	s.pieces, s.at = pieces, cut.At
	if state != "idle" { // these rows are only in the journal
		s.writeToEachOwner()
	}
	if state != "after a power cut" {
		zeroPage(s.t, s.dir, page)
		_, err := s.db.Check(s.t.Context())
		if err != nil && !s.db.Stats().Stopped {
			s.t.Fatal(err)
		}
		return err == nil
	}
	s.dir = copyDir(s.t, s.dir)
	zeroPage(s.t, s.dir, page)
	db, err := store.Open(s.config())
	if errors.Is(err, store.ErrDamaged) {
		return false
	}
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() { _ = db.Close() })
	s.db = db
	return true
}

func TestTheNodeGetsNoSecondKeyWhenAllItsRowsAreLost(t *testing.T) {
	s := newSmallStore(t)
	var top int
	withFile(t, s.dir, func(tx *bbolt.Tx) error {
		top = int(tx.Bucket([]byte("rows")).Root())
		return nil
	})
	for _, state := range statesOfWork {
		s.outliveLossOf(t, top, state, true)
	}
}

func TestAnOwnerWhoseEntryIsZeroedGetsNoSecondKey(t *testing.T) {
	db, c := fresh(t)
	put(t, db, table.Notes, "c1", "n", "x")
	update(t, db, func(tx domain.Tx) error { return tx.Delete(table.Notes, "c1", "n") }) // no row tells the number of its key
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	withFile(t, c.Dir, func(tx *bbolt.Tx) error {
		return tx.Bucket([]byte("rows")).Put(store.JoinKey("", "c1", ""), make([]byte, 8))
	})
	db = openUnchecked(t, config(t, c.Dir, root(c)))
	err := db.Update(t.Context(), func(tx domain.Tx) error { return tx.Put(table.Notes, "c1", "n", "y") })
	if !errors.Is(err, store.ErrDamaged) {
		t.Errorf("a write for that owner: %v", err)
	}
}
