package architecture_test

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// Package node is where a reader begins. It knows every room, so anything can be written there, and
// without a bound everything was.
func TestTheHallOnlyWires(t *testing.T) {
	const mostFiles, mostLines = 16, 2500
	files, err := filepath.Glob(filepath.Join(top, "node", "*.go"))
	if err != nil || len(files) == 0 {
		t.Fatal("package node was not found", err)
	}
	lines := 0
	for _, path := range files {
		src, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		lines += bytes.Count(src, []byte("\n"))
		if strings.HasSuffix(path, "_test.go") {
			t.Errorf("%s: a test of a whole node belongs in node/tests/integration", path)
		}
	}
	if len(files) > mostFiles || lines > mostLines {
		t.Errorf("package node has %d files and %d lines, and may have %d and %d: wire a room in rooms.go, and give all else a room of its own",
			len(files), lines, mostFiles, mostLines)
	}
}
