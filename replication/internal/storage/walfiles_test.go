package storage

import (
	"bytes"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"

	"github.com/hashicorp/raft-wal/fs"
)

func TestZerosAheadOverwriteNoAppend(t *testing.T) {
	t.Parallel()
	const size = 300 << 10
	dir, random := t.TempDir(), rand.New(rand.NewPCG(1, 1))
	files := walFiles{fs.New(), size}
	segment, err := files.Create(dir, "segment", size)
	if err != nil {
		t.Fatal(err)
	}
	var want []byte
	for n := byte(1); len(want) < size; n++ { // like raft-wal, it goes beyond the size
		entry := bytes.Repeat([]byte{n}, 1+random.IntN([]int{2000, 2000, 20_000}[n%3]))
		if _, err := segment.WriteAt(entry, int64(len(want))); err != nil {
			t.Fatal(err)
		}
		want = append(want, entry...)
		got, err := os.ReadFile(filepath.Join(dir, "segment"))
		if err != nil || !bytes.Equal(bytes.TrimRight(got, "\x00"), want) || len(got) != max(size, len(want)) {
			t.Fatalf("after append %d the file has %d bytes, and not just the %d appended and zeros: %v", n, len(got), len(want), err)
		}
		if n%20 != 0 {
			continue
		}
		if err := segment.Close(); err != nil {
			t.Fatal(err)
		}
		if segment, err = files.OpenWriter(dir, "segment"); err != nil {
			t.Fatal(err)
		}
	}
	if err := segment.Close(); err != nil {
		t.Fatal(err)
	}
}
