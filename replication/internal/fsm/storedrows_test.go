package fsm

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/bbolt"

	"serasi/replication/ledger"
)

func emptyFile(t *testing.T) *bbolt.DB {
	t.Helper()
	options := boltOptions()
	options.NoSync = true
	db, err := bbolt.Open(filepath.Join(t.TempDir(), "db"), 0o600, options)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	if err := db.Update(func(tx *bbolt.Tx) error { return createBuckets(tx, nil) }); err != nil {
		t.Fatal(err)
	}
	return db
}

// A model is rows as a map, and changes a ledger.KV with them.
type model struct {
	rows map[string]string
	dice *rand.Rand
}

func (m model) someKey() string {
	return fmt.Sprintf("%c%016d", "abcm"[m.dice.IntN(4)], m.dice.IntN(60))
}

func (m model) change(t *testing.T, kv ledger.KV, steps int) {
	for range steps {
		if k := m.someKey(); m.dice.IntN(3) > 0 {
			m.rows[k] = fmt.Sprint(m.dice.Int())
			kv.Put([]byte(k), []byte(m.rows[k]))
		} else {
			delete(m.rows, k)
			kv.Delete([]byte(k))
		}
		m.compare(t, kv)
	}
}

func (m model) compare(t *testing.T, r ledger.Reader) {
	t.Helper()
	from := m.someKey()
	if got := r.Get([]byte(from)); string(got) != m.rows[from] || got != nil && len(got) == 0 {
		t.Fatalf("%s is %q, want %q", from, got, m.rows[from])
	}
	prefix := from[:[]int{1, len(from) - 1}[m.dice.IntN(2)]]
	var want, got []string
	for _, k := range slices.Sorted(maps.Keys(m.rows)) {
		if strings.HasPrefix(k, prefix) && k >= from {
			want = append(want, k+"="+m.rows[k])
		}
	}
	r.Scan([]byte(prefix), []byte(from), func(k, v []byte) bool {
		got = append(got, string(k)+"="+string(v))
		return true
	})
	if !slices.Equal(got, want) {
		t.Fatalf("scan %s from %s: %v, want %v", prefix, from, got, want)
	}
}

// Layers over the buckets must look like one tree, whatever lies where. A transaction goes on showing
// what was when it began, although it shares its slots with later ones.
func TestLayersLookLikeOneTree(t *testing.T) {
	db, slots := emptyFile(t), new(custodySlots)
	m := model{map[string]string{}, rand.New(rand.NewPCG(1, 2))}
	for range 8 {
		then := model{maps.Clone(m.rows), m.dice}
		tx, err := db.Begin(false)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = tx.Rollback() })
		err = writeRows(db, slots, func(kv ledger.KV) error {
			m.change(t, kv, 40)
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
		for _, known := range []*custodySlots{slots, new(custodySlots)} {
			above, s := model{maps.Clone(then.rows), m.dice}, &stack{base: func() reader { return readerOn(tx, known) }}
			for range 3 {
				s.layers = append([]*Layer{{}}, s.layers...)
				above.change(t, s, 30)
				then.compare(t, s.base())
			}
		}
	}
}

func TestNewCasesShareTheirPagesInALongHistory(t *testing.T) {
	db, slots, cases := emptyFile(t), new(custodySlots), 0
	pagesFor := func(more int) int64 {
		before := db.Stats()
		err := writeRows(db, slots, func(kv ledger.KV) error {
			for range more {
				cases++
				id := sha256.Sum256(fmt.Append(nil, cases))
				kv.Put(append([]byte{custodyKind}, id[:16]...), make([]byte, 90))
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
		after := db.Stats()
		return after.TxStats.GetPageCount() - before.TxStats.GetPageCount()
	}
	first := pagesFor(200)
	pagesFor(20_000)
	if later := pagesFor(200); later > first+5 {
		t.Errorf("200 cases take %d pages at first and %d after 20,000", first, later)
	}
}

// The rules name the rows, and this package must know those of custody by their key.
func TestCustodyIsKeptApart(t *testing.T) {
	db, id := emptyFile(t), ledger.ID{7}
	err := writeRows(db, new(custodySlots), func(kv ledger.KV) error {
		asked := &lastKey{Reader: kv}
		ledger.On(asked).Custody(id)
		if len(asked.key) != custodyKeySize || !kv.(*bucketKV).keptApart(asked.key) {
			return errors.New("the ledger has another key for custody")
		}
		return nil
	})
	if err != nil {
		t.Error(err)
	}
}

type lastKey struct {
	ledger.Reader
	key []byte
}

func (l *lastKey) Get(key []byte) []byte {
	l.key = key
	return l.Reader.Get(key)
}
