package architecture_test

import (
	"path/filepath"
	"strings"
	"testing"
)

// Package node is where a reader begins, so it holds the wiring and no tests of whole nodes.
func TestTheHallOnlyWires(t *testing.T) {
	files, err := filepath.Glob(filepath.Join(top, "node", "server", "*.go"))
	if err != nil || len(files) == 0 {
		t.Fatal("package node was not found", err)
	}
	for _, path := range files {
		if strings.HasSuffix(path, "_test.go") {
			t.Errorf("%s: a test of a whole node belongs in node/tests/integration", path)
		}
	}
}
