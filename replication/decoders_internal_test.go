package replication

import (
	"bytes"
	"os"
	"path/filepath"
	"reflect"
	"testing"
	"time"

	"go.etcd.io/bbolt"

	"serasi/replication/ledger"
)

const goldenInstance = "testdata/instance-1"

func TestTheInstanceFileOfFormat1(t *testing.T) {
	day := time.Date(2027, 1, 1, 2, 0, 0, 0, time.UTC)
	want := instanceState{
		Format: 1, Federation: ledger.Hash{1}, Raft: ledger.RaftID{2}, Term: 3, Applied: 4, Last: 5, Configuration: 6, ConfigurationAt: 4,
		Copied: true, Damaged: true, RevertedBy: "MGL", DivergedFrom: []string{"GWA", "MGL"}, Contradicted: true,
		Repairs: repairs{Rebuilt: day, Rejoined: day, RejoinedFrom: ledger.RaftID{7}},
	}
	if got, err := readInstance(goldenInstance); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("read %+v, %v", got, err)
	}
}

func FuzzInstance(f *testing.F) {
	golden, err := os.ReadFile(goldenInstance)
	if err != nil {
		f.Fatal(err)
	}
	line, _, _ := bytes.Cut(golden, []byte("\n"))
	f.Add(string(line))
	f.Fuzz(func(t *testing.T, line string) {
		if s, err := decodeInstance(withChecksum(line)); err == nil && s.Format != instanceFormat {
			t.Errorf("format %d passes", s.Format)
		}
		if _, err := decodeInstance(withChecksum(line) + "x"); err == nil {
			t.Error("a changed file passes")
		}
	})
}

// Pages that pass the check must not make bbolt end the process.
func FuzzPages(f *testing.F) {
	path := filepath.Join(f.TempDir(), "ledger.db")
	err := createBook(path, nil, func(tx *bbolt.Tx) error {
		for i := range uint64(200) {
			if err := tx.Bucket(rowsBucket).Put(be(i), make([]byte, i*i/8)); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		f.Fatal(err)
	}
	whole, err := os.ReadFile(path)
	if err != nil {
		f.Fatal(err)
	}
	whole = whole[:1<<20]
	f.Add(uint8(4), uint16(12), []byte{0xff})
	f.Add(uint8(9), uint16(20), []byte{0, 0, 1})
	f.Fuzz(func(t *testing.T, page uint8, at uint16, with []byte) {
		file, path := bytes.Clone(whole), filepath.Join(t.TempDir(), "ledger.db")
		copy(file[int(page)*4096+int(at%4096):], with)
		if err := os.WriteFile(path, file, 0o600); err != nil {
			t.Fatal(err)
		}
		if checkBoltFile(path) != nil {
			return
		}
		db, err := bbolt.Open(path, 0o600, bookOptions())
		if err != nil {
			t.Fatal(err)
		}
		if err := db.Close(); err != nil {
			t.Fatal(err)
		}
	})
}
