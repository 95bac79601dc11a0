package tests_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"serasi/testdata/long"
)

// `make install` builds the program and puts it below DESTDIR, where everybody may run it.
// The test leaves bin/serasi alone, because a demo may be running from it.
func TestMakeInstall(t *testing.T) {
	long.ProofOnly(t)
	built, root := filepath.Join(t.TempDir(), "serasi"), t.TempDir()
	program := filepath.Join(root, "usr/local/bin/serasi")
	_, there := tool(t, "..", "make", "install", "DESTDIR="+root, "PREFIX=/usr/local", "VERSION=v9.8.7", "PROGRAM="+built)
	if !there {
		return
	}
	info, err := os.Stat(program)
	must(t, err)
	if info.Mode() != 0o755 {
		t.Errorf("the program has the mode %v", info.Mode())
	}
	if said, _ := tool(t, root, program, "version"); !strings.Contains(said, "v9.8.7") {
		t.Errorf("the installed program does not know its version:\n%s", said)
	}
}
