package store_test

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/recoverykey"
	"serasi/node/platform/store"
)

func numbers(t table.Name) stored.Table[int] { return stored.As[int](t) }

// A sample is a cache with a value for each case, and for each row of the handoffs and the notes.
type sample struct {
	follower rowcache.Follower
	values   map[rowcache.Key]string
	derived  int
}

func newSample() *sample {
	return &sample{follower: rowcache.Follower{Owners: table.Cases, Rows: []table.Name{table.Handoffs, table.Notes}}}
}

func caseNumber(n int) string { return fmt.Sprint("c", n%6) }

// sampleValue reads other rows for each number, so what a value depends on changes with its row.
func sampleValue(tx domain.Tx, key rowcache.Key, now time.Time) (string, error) {
	if key.Table == "" {
		key = rowcache.Key{Table: table.Cases, Owner: key.Owner, ID: key.Owner}
	}
	var n int
	found, err := numbers(key.Table).Get(tx, key.Owner, key.ID, &n)
	if err != nil || !found {
		return "", err
	}
	var more any
	switch n % 9 {
	case 0:
		steps, err1 := numbers(table.Steps).Rows(tx, key.Owner)
		named, err2 := numbers(table.Users).Row(tx, domain.NodeOwner, "of "+key.Owner)
		more, err = fmt.Sprint(steps, named), errors.Join(err1, err2)
	case 1:
		more, err = numbers(table.Steps).Rows(tx, caseNumber(n/9))
	case 2:
		more, err = numbers(table.Users).Row(tx, domain.NodeOwner, "a1")
	case 3:
		more, err = numbers(table.Users).WithPrefix(tx, domain.NodeOwner, "b")
	case 4:
		more, err = tx.Last(table.Handoffs, domain.NodeOwner)
	case 5:
		var rows []int
		rows, err = numbers(table.Notes).Where(tx, func(int) bool { return true })
		more = slices.Sorted(slices.Values(rows))
	case 6:
		more = now.Hour()
		rowcache.Expires(tx, now.Truncate(time.Hour).Add(time.Hour))
	case 7:
		err = stored.EachID(tx, table.Users, domain.NodeOwner, "a1", func(id string) (bool, error) {
			more = id
			return false, nil
		})
	}
	return fmt.Sprint(n, more), err
}

func (s *sample) catchUp(tx domain.Tx, now time.Time) error {
	keys, all := s.follower.Stale(tx, now)
	if all {
		s.values = map[rowcache.Key]string{}
		for _, t := range []table.Name{table.Cases, table.Handoffs, table.Notes} {
			err := stored.AllIDs(tx, t, func(owner, id string) (bool, error) {
				key := rowcache.Key{Table: t, Owner: owner, ID: id}
				if t == table.Cases {
					key = rowcache.Key{Owner: owner}
				}
				keys = append(keys, key)
				return true, nil
			})
			if err != nil {
				return err
			}
		}
	}
	tracker := rowcache.Track(tx)
	if _, err := numbers(table.Settings).Row(tracker, domain.NodeOwner, "calendar"); err != nil {
		return err
	}
	for _, key := range keys {
		s.derived++
		err := s.follower.Derive(tracker, key, func() (err error) {
			s.values[key], err = sampleValue(tracker, key, now)
			return err
		})
		if err != nil {
			return err
		}
	}
	maps.DeleteFunc(s.values, func(_ rowcache.Key, value string) bool { return value == "" })
	return nil
}

func (s *sample) mustBeFresh(t *testing.T, tx domain.Tx, now time.Time) {
	t.Helper()
	afresh := newSample()
	if err := errors.Join(s.catchUp(tx, now), afresh.catchUp(tx, now)); err != nil {
		t.Fatal(err)
	}
	if !maps.Equal(s.values, afresh.values) {
		t.Fatalf("the kept values are\n%v\nand those derived afresh\n%v", s.values, afresh.values)
	}
}

func writeAtRandom(tx domain.Tx, random *rand.Rand) error {
	owner, id := caseNumber(random.IntN(6)), fmt.Sprint([]string{"a", "b"}[random.IntN(2)], random.IntN(3))
	t := []table.Name{table.Cases, table.Steps, table.Notes, table.Users, table.Handoffs}[random.IntN(5)]
	if t == table.Cases {
		id = owner
	}
	if t == table.Users && random.IntN(3) == 0 {
		id = "of " + owner
	}
	if t.Table().Owner == table.Node {
		owner = domain.NodeOwner
	}
	if random.IntN(5) == 0 {
		return tx.Delete(t, owner, id)
	}
	return numbers(t).Put(tx, owner, id, random.IntN(1000))
}

// overflow writes more rows of a table than the store remembers, and leaves none of them.
func overflow(t *testing.T, db *store.DB, name table.Name, owner string) {
	for _, write := range []func(domain.Tx, string) error{
		func(tx domain.Tx, id string) error { return numbers(name).Put(tx, owner, id, 8) },
		func(tx domain.Tx, id string) error { return tx.Delete(name, owner, id) },
	} {
		update(t, db, func(tx domain.Tx) (err error) {
			for i := range 4200 {
				err = errors.Join(err, write(tx, fmt.Sprint("z", i)))
			}
			return err
		})
	}
}

func TestFollowedValuesEqualThoseDerivedAfresh(t *testing.T) {
	db, _ := fresh(t)
	recipient, identity, err := recoverykey.New()
	if err != nil {
		t.Fatal(err)
	}
	random, now := rand.New(rand.NewPCG(1, 2)), time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC)
	s, rolledBack := newSample(), errors.New("rolled back")
	write := func(tx domain.Tx) error { return writeAtRandom(tx, random) }
	var backup bytes.Buffer
	for step := 1; step <= 600; step++ {
		update(t, db, write)
		var err error
		switch what := random.IntN(30); {
		case step%200 == 50:
			backup.Reset()
			_, err = db.Backup(t.Context(), &backup, recipient)
		case step%200 == 70:
			c := config(t, filepath.Join(t.TempDir(), "restored"), rootFile(t))
			if _, err = restore(t, c, backup.Bytes(), identity); err == nil {
				db = open(t, c)
			}
		case step == 130:
			overflow(t, db, table.Users, domain.NodeOwner)
		case step == 330:
			overflow(t, db, table.Steps, "c1")
		case what == 0:
			err = db.Shred(t.Context(), caseNumber(random.IntN(6)))
		case what == 1:
			err = db.Update(t.Context(), func(tx domain.Tx) error {
				return errors.Join(write(tx), write(tx), s.catchUp(tx, now), rolledBack)
			})
		case what < 6:
			now = now.Add(time.Duration(random.IntN(120)-30) * time.Minute)
		case what < 15: // several writes between two looks
			continue
		}
		if err != nil && !errors.Is(err, rolledBack) {
			t.Fatalf("step %d: %v", step, err)
		}
		err = db.View(func(tx domain.Tx) error {
			s.mustBeFresh(t, tx, now)
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}

func TestAWriteRedoesOnlyTheValuesThatReadItsRow(t *testing.T) {
	const cases = 1100 // more than a follower lists as readers of one row
	db, _ := fresh(t)
	update(t, db, func(tx domain.Tx) (err error) {
		for i := range cases {
			id := fmt.Sprint("c", i)
			err = errors.Join(err, numbers(table.Cases).Put(tx, id, id, 0))
		}
		return err
	})
	s := newSample()
	redoes := func(what string, want int) {
		t.Helper()
		s.derived = 0
		if err := db.View(func(tx domain.Tx) error { return s.catchUp(tx, time.Time{}) }); err != nil {
			t.Fatal(err)
		}
		if s.derived != want {
			t.Errorf("%s redid %d values, want %d", what, s.derived, want)
		}
	}
	redoes("the first look", cases)
	put(t, db, table.Steps, "c1", "s", 1)
	redoes("a row of one case", 1)
	put(t, db, table.Users, domain.NodeOwner, "of c1", 1)
	redoes("a row of the node that is named after a case", 1)
	put(t, db, table.Cases, "c2", "c2", 2)
	redoes("a case", 1)
	put(t, db, table.Users, domain.NodeOwner, "a1", 1)
	redoes("a row of the node that one case read", 1)
	put(t, db, table.Users, domain.NodeOwner, "a2", 1)
	put(t, db, table.Audit, domain.NodeOwner, "1", 1)
	put(t, db, table.AuditByCase, "c1", "1", 1)
	redoes("rows that nobody read", 0)
	for i := range 20 {
		put(t, db, table.Settings, domain.NodeOwner, "handoff cursor", i)
	}
	redoes("another setting", 0)
	put(t, db, table.Settings, domain.NodeOwner, "calendar", 1)
	redoes("a setting that all read", cases)
}

func TestAnOlderViewBringsBackNoOlderValue(t *testing.T) {
	db, _ := fresh(t)
	s := newSample()
	look := func(tx domain.Tx) error { return s.catchUp(tx, time.Time{}) }
	put(t, db, table.Cases, "c1", "c1", 8)
	err := db.View(func(old domain.Tx) error {
		put(t, db, table.Cases, "c1", "c1", 17)
		return errors.Join(db.View(look), look(old))
	})
	if err != nil {
		t.Fatal(err)
	}
	if got := s.values[rowcache.Key{Owner: "c1"}]; got != "17 <nil>" {
		t.Errorf("the value is %q, want that of the newer view", got)
	}
}
