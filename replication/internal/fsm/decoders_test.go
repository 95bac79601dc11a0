package fsm

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/hashicorp/raft"
	"go.etcd.io/bbolt"

	"serasi/replication/internal/disk"
)

func FuzzConfiguration(f *testing.F) {
	f.Add(raft.EncodeConfiguration(raft.Configuration{Servers: []raft.Server{{ID: "a", Address: "AAA"}}}))
	f.Add([]byte{0xc1})
	f.Fuzz(func(t *testing.T, b []byte) {
		c, err := DecodeConfiguration(b)
		if err == nil && !slices.ContainsFunc(c.Servers, func(s raft.Server) bool { return s.Suffrage == raft.Voter }) {
			t.Error("a configuration without a voter is taken")
		}
	})
}

// Pages that pass the check must not make bbolt end the process.
func FuzzPages(f *testing.F) {
	path := filepath.Join(f.TempDir(), "ledger.db")
	err := createFile(path, nil, func(tx *bbolt.Tx) error {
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
		if disk.CheckBoltFile(path) != nil {
			return
		}
		db, err := bbolt.Open(path, 0o600, boltOptions())
		if err != nil {
			t.Fatal(err)
		}
		if err := db.Close(); err != nil {
			t.Fatal(err)
		}
	})
}
