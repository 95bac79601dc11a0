package store_test

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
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

var damages = flag.Int("damages", 60, "how many random damages TestNoDamageToTheFileIsSilent tries")

// A shelfOfRows is the rows of one table of one owner.
type shelfOfRows struct {
	table table.Name
	owner string
}

// A filledStore is a closed store, with what it holds and a backup of that.
type filledStore struct {
	dir, root string
	rows      map[shelfOfRows]map[string]string
	backup    []byte
	recipient string
	identity  string
}

func newFilledStore(t *testing.T) filledStore {
	s := filledStore{dir: t.TempDir(), root: rootFile(t), rows: map[shelfOfRows]map[string]string{}}
	db := open(t, config(t, s.dir, s.root))
	random := rand.New(rand.NewPCG(1, 1))
	add := func(name table.Name, owner string, count int) {
		rows := map[string]string{}
		update(t, db, func(tx domain.Tx) (err error) {
			for i := range count {
				id := fmt.Sprintf("%04d", i)
				rows[id] = owner + id + strings.Repeat("x", random.IntN(300))
				err = errors.Join(err, tx.Put(name, owner, id, rows[id]))
			}
			return err
		})
		s.rows[shelfOfRows{name, owner}] = rows
	}
	add(table.Users, domain.NodeOwner, 200)
	for i := range 120 {
		add(table.Notes, fmt.Sprintf("case-%03d", i), 1+random.IntN(30)*random.IntN(2))
		add(table.Consents, fmt.Sprintf("case-%03d", i), random.IntN(3))
	}
	var err error
	var file bytes.Buffer
	if s.recipient, s.identity, err = recoverykey.New(); err == nil {
		_, err = db.Backup(t.Context(), &file, s.recipient)
	}
	if err := errors.Join(err, db.Compact(t.Context()), db.Close()); err != nil {
		t.Fatal(err)
	}
	s.backup = file.Bytes()
	return s
}

// compare fails for every answer that is neither right nor ErrDamaged, and counts the refused shelves.
func (s filledStore) compare(t *testing.T, db *store.DB) (refused int) {
	t.Helper()
	for of, want := range s.rows {
		got, last, one := map[string]string{}, "", ""
		judge := func(what string, read func(domain.Tx) error, isRight func() bool) bool {
			err := db.View(read)
			if err == nil && !isRight() || err != nil && !errors.Is(err, store.ErrDamaged) {
				t.Fatalf("%s of %v: %d of %d rows, the last %q: %v", what, of, len(got), len(want), last, err)
			}
			return err == nil
		}
		whole := judge("Each", func(tx domain.Tx) error {
			return tx.Each(of.table, of.owner, "", func(id string, decode func(any) error) (bool, error) {
				err := decode(&one)
				got[id] = one
				return true, err
			})
		}, func() bool { return maps.Equal(got, want) })
		judge("Last", func(tx domain.Tx) (err error) {
			last, err = tx.Last(of.table, of.owner)
			return err
		}, func() bool { return len(want) == 0 && last == "" || last == fmt.Sprintf("%04d", len(want)-1) })
		for id, text := range want {
			one = ""
			judge("Get", func(tx domain.Tx) error {
				_, err := tx.Get(of.table, of.owner, id, &one)
				return err
			}, func() bool { return one == text })
		}
		if !whole {
			refused++
		}
	}
	return refused
}

func (s filledStore) restore(t *testing.T, backup []byte) (*store.DB, store.BackupInfo) {
	t.Helper()
	c := config(t, t.TempDir(), s.root)
	info, err := store.Restore(t.Context(), c, bytes.NewReader(backup), s.identity, store.SnapshotDocuments{})
	if err != nil {
		t.Fatal(err)
	}
	return openUnchecked(t, c), info
}

func openUnchecked(t *testing.T, c store.Config) *store.DB {
	t.Helper()
	db, err := store.Open(c)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	return db
}

// harm damages a file in place. Half of the flipped bits hit the head of a page, where they hide rows.
func harm(t *testing.T, random *rand.Rand, path string) string {
	t.Helper()
	const page = 4096
	content, err := os.ReadFile(path)
	file, also := os.OpenFile(path, os.O_WRONLY, 0)
	if err := errors.Join(err, also); err != nil {
		t.Fatal(err)
	}
	at := page * random.IntN(len(bytes.TrimRight(content, "\x00"))/page+1)
	var what string
	switch kind := random.IntN(8); {
	case kind < 2:
		_, err = file.WriteAt(make([]byte, page), int64(at))
		what = "zeros"
	case kind == 2:
		at = max(at, 2*page) // without its meta pages, bbolt ends the process
		err = file.Truncate(int64(at))
		what = "a cut"
	default:
		at += random.IntN([]int{16, 96, page, page}[random.IntN(4)])
		_, err = file.WriteAt([]byte{content[at] ^ 1<<random.IntN(8)}, int64(at))
		what = "a bit"
	}
	if err := errors.Join(err, file.Close()); err != nil {
		t.Fatal(err)
	}
	return fmt.Sprintf("%s at page %d, byte %d", what, at/page, at%page)
}

func TestNoDamageToTheFileIsSilent(t *testing.T) {
	s := newFilledStore(t)
	source, _ := s.restore(t, s.backup)
	outcomes := map[string]int{}
	for seed := range uint64(*damages) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			if !long.Drawn(t.Name(), 5) { // all damages are tried without the race detector
				long.SkipWithRace(t)
			}
			outcomes[s.tryDamage(t, seed, source)]++
		})
	}
	t.Log(outcomes)
	if ranAll := outcomes["whole"]+outcomes["filled"]+outcomes["refused"] == *damages; ranAll && outcomes["filled"] < *damages/4 {
		t.Errorf("the damages show too little: %v", outcomes)
	}
}

func (s filledStore) tryDamage(t *testing.T, seed uint64, source *store.DB) (outcome string) {
	random := rand.New(rand.NewPCG(seed, 2))
	c := config(t, copyDir(t, s.dir), s.root)
	path, running := filepath.Join(c.Dir, "node.db"), seed%2 == 0
	if !running {
		t.Log("stopped:", harm(t, random, path))
	}
	db, err := store.Open(c)
	if errors.Is(err, store.ErrDamaged) {
		return "refused"
	}
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = db.Close() }()
	if running {
		t.Log("running:", harm(t, random, path))
	}
	s.compare(t, db)
	var backup bytes.Buffer
	info, err := db.Backup(t.Context(), &backup, s.recipient)
	if errors.Is(err, store.ErrDamaged) { // a flipped bit inside a row shows while it is copied
		backup.Reset()
		_, _ = db.Check(t.Context())
		info, err = db.Backup(t.Context(), &backup, s.recipient)
	}
	if db.Stats().Stopped {
		return "refused"
	}
	refused := s.compare(t, db)
	if err != nil || (info.Lacks != nil) != (db.Damage() != nil) || refused > 0 && info.Lacks == nil {
		t.Fatalf("%d shelves are refused, and the backup lacks %+v: %v", refused, info.Lacks, err)
	}
	if restored, got := s.restore(t, backup.Bytes()); s.compare(t, restored) != refused || got.Lacks.Places() != info.Lacks.Places() {
		t.Fatalf("the restored backup lacks %+v", got.Lacks)
	}
	if info.Lacks == nil {
		return "whole"
	}
	s.refill(t, db, source)
	return "filled"
}

func (s filledStore) refill(t *testing.T, db, source *store.DB) {
	t.Helper()
	if _, err := db.CutBase(t.Context(), func([]byte) error { return nil }); !errors.Is(err, store.ErrDamaged) {
		t.Fatalf("a base of a damaged store: %v", err)
	}
	filled, err := store.FillGaps(t.Context(), db, source, false)
	if err != nil || filled.MissingCases > 0 || s.compare(t, db) > 0 {
		t.Fatalf("filled %+v: %v", filled, err)
	}
	mustBeSound(t, db)
}

// damageRow flips a bit inside one row of a closed store.
func damageRow(t *testing.T, dir string, key []byte) {
	t.Helper()
	withFile(t, dir, func(tx *bbolt.Tx) error {
		value := bytes.Clone(tx.Bucket([]byte("rows")).Get(key))
		value[len(value)/2] ^= 1
		return tx.Bucket([]byte("rows")).Put(key, value)
	})
}

func TestWorkGoesOnBesideAGapAndOutlivesItsRepair(t *testing.T) {
	s := newFilledStore(t)
	source, _ := s.restore(t, s.backup)
	damageRow(t, s.dir, store.JoinKey(table.Notes, "case-001", "0000"))
	damageRow(t, s.dir, store.JoinKey(table.Notes, "case-002", "0000"))
	db := open(t, config(t, s.dir, s.root))
	if d := db.Damage(); s.compare(t, db) != 2 || d.Cases != 2 {
		t.Fatalf("the damage is %+v", d)
	}
	aside := filepath.Join(s.dir, store.AsideFolder, "node.db")
	if _, err := os.Stat(aside); err != nil {
		t.Error(err)
	}
	put(t, db, table.Consents, "case-001", "0000", "written since")
	s.rows[shelfOfRows{table.Consents, "case-001"}]["0000"] = "written since"
	if err := db.Shred(t.Context(), "case-002"); err != nil {
		t.Fatal(err)
	}
	clear(s.rows[shelfOfRows{table.Notes, "case-002"}])
	clear(s.rows[shelfOfRows{table.Consents, "case-002"}])
	if _, err := os.Stat(aside); err == nil {
		t.Error("the damaged file outlives an erasure")
	}
	filled, err := store.FillGaps(t.Context(), db, source, false)
	if err != nil || filled.Rows != 1 || s.compare(t, db) > 0 {
		t.Errorf("filled %+v: %v", filled, err)
	}
}

func TestAJournalThatEndsTooEarlyIsNoticed(t *testing.T) {
	dir, root := t.TempDir(), rootFile(t)
	sameDisk := func(dir string) store.Config {
		c := config(t, dir, root)
		c.Birthmark = func() (string, error) { return "one disk", nil }
		return c
	}
	db := open(t, sameDisk(dir))
	put(t, db, table.Notes, "a", "first", "x")
	put(t, db, table.Notes, "a", "second", "x")
	crashed := sameDisk(copyDir(t, dir))
	if err := os.Truncate(filepath.Join(crashed.Dir, "journal-a"), 4096); err != nil {
		t.Fatal(err)
	}
	if _, err := store.Open(crashed); !errors.Is(err, store.ErrLostCommits) {
		t.Fatalf("open: %v", err)
	}
	crashed.AcceptLostCommits = true
	accepted := open(t, crashed)
	if _, found := get[string](t, accepted, table.Notes, "a", "first"); !found {
		t.Error("the commit before the lost one is gone too")
	}
}
