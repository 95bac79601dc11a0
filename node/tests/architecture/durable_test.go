package architecture_test

import (
	"go/types"
	"path/filepath"
	"strings"
	"testing"
)

// plainRenames are the files that call os.Rename themselves, each with its reason.
var plainRenames = map[string]string{
	"node/platform/durable/durable.go":       "the one function",
	"node/server/backup/peerbackup/shelf.go": "many pieces share one flush of their folder",
	"node/platform/store/restorefile.go":     "many documents share one flush of their folder",
	"node/platform/store/cachefile.go":       "flushes after it has released the lock that an erasure waits for",
	"node/platform/store/compact.go":         "must switch to the new file even if the flush fails",
	"node/platform/store/packet.go":          "a packet that a power cut has damaged is fetched again",
	"node/platform/store/replay.go":          "moves documents that can be fetched again",
	"replication/internal/disk/files.go":     "lies below package server, and has the same three steps in Rename",
}

func TestFilesAreRenamedDurably(t *testing.T) {
	t.Parallel()
	s := typed(t)
	root, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	seen := map[string]bool{}
	for name, used := range s.info.Uses {
		if f, ok := used.(*types.Func); !ok || f.FullName() != "os.Rename" {
			continue
		}
		file := strings.TrimPrefix(s.fset.Position(name.Pos()).Filename, root+"/")
		seen[file] = true
		if plainRenames[file] == "" {
			t.Errorf("%s calls os.Rename: use package durable", file)
		}
	}
	for file := range plainRenames {
		if !seen[file] {
			t.Errorf("%s no longer calls os.Rename: remove it from the list", file)
		}
	}
}
