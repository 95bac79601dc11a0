package instance

import (
	"bytes"
	"os"
	"reflect"
	"testing"
	"time"

	"serasi/replication/internal/disk"
	"serasi/replication/ledger"
)

const goldenInstance = "testdata/instance-1"

func TestTheInstanceFileOfFormat1(t *testing.T) {
	day := time.Date(2027, 1, 1, 2, 0, 0, 0, time.UTC)
	want := State{
		Format: 1, Federation: ledger.Hash{1}, Raft: ledger.RaftID{2}, Term: 3, Applied: 4, Last: 5, Configuration: 6, ConfigurationAt: 4,
		Copied: true, Damaged: true, RevertedBy: "MGL", DivergedFrom: []string{"GWA", "MGL"}, Contradicted: true,
		Repairs: Repairs{Rebuilt: day, Rejoined: day, RejoinedFrom: ledger.RaftID{7}},
	}
	if got, err := ReadState(goldenInstance); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("read %+v, %v", got, err)
	}
}

func TestTheClaimsInAnInstanceFile(t *testing.T) {
	want := []Claim{{
		Member: "SRK", Instance: ledger.RaftID{3}, Event: 4, Hash: ledger.Hash{5}, Shown: 6, Term: 7, Index: 8,
		MayHaveMore: true, Overruled: true,
	}}
	if got, err := ReadState(goldenInstance + "-claims"); err != nil || !reflect.DeepEqual(got.Claims, want) {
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
		if s, err := decodeState(disk.WithChecksum(line)); err == nil && s.Format != fileFormat {
			t.Errorf("format %d passes", s.Format)
		}
		if _, err := decodeState(disk.WithChecksum(line) + "x"); err == nil {
			t.Error("a changed file passes")
		}
	})
}
