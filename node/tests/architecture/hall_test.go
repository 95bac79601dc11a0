package architecture_test

import (
	"strings"
	"testing"

	"serasi/testdata/sourcefiles"
)

// Package server is where a reader begins, so it holds the wiring and no tests of whole nodes.
func TestTheHallOnlyWires(t *testing.T) {
	files := sourcefiles.Matching(t, top+"/node/server/*.go")
	for _, path := range files {
		if strings.HasSuffix(path, "_test.go") {
			t.Errorf("%s: a test of a whole node belongs in node/tests/integration", path)
		}
	}
}
