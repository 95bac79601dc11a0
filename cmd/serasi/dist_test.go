package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"
	"go.etcd.io/bbolt"

	"serasi/cmd/serasi/internal/host/installer"
	"serasi/node/cluster/upgrade"
	"serasi/node/cluster/upgrade/upgradetest"
	"serasi/node/platform/store"
	"serasi/replication/ledger"
)

// makeDist is dist DIR N [LINE]: DIR becomes what make dist leaves of version vN, which was made on
// day N. To build the program for each would take minutes, so its program DIR/serasi is a script that
// runs LINE, and then this program under that version. deploy tries real packages.
func makeDist(ts *testscript.TestScript, _ bool, args []string) {
	n, err := strconv.Atoi(args[1])
	ts.Check(err)
	dir, name, made := ts.MkAbs(args[0]), "v"+args[1], time.Date(2026, 1, n, 0, 0, 0, 0, time.UTC)
	program := fmt.Sprintf("#!/bin/sh\nexport TEST_SCRIPT=$0 TEST_VERSION=%s TEST_MADE=%s\n%s\nexec serasi \"$@\"\n%s\n",
		name, made.Format(time.RFC3339), strings.Join(args[2:], " "), strings.Repeat("# it travels in several pieces\n", 20_000))
	text, deb := upgradetest.Release(ts.Value(testKey{}).(testing.TB), name, made, []byte(program))
	text += fmt.Sprintf("also series %d\n", upgrade.Series)
	ts.Check(os.MkdirAll(dir, 0o755))
	for file, content := range map[string]string{"serasi": program, "serasi.deb": string(deb), "RELEASE": text} {
		ts.Check(os.WriteFile(filepath.Join(dir, file), []byte(content), 0o755))
	}
}

type testKey struct{}

// behindScript makes this process the program of the script that has started it. With
// TEST_LATER_FORMAT it is one that dies after it has brought that database to its format.
// With TEST_LEDGER it knows the ledger only up to that version.
func behindScript() {
	script := os.Getenv("TEST_SCRIPT")
	if script == "" {
		return
	}
	version, committed = os.Getenv("TEST_VERSION"), os.Getenv("TEST_MADE")
	installer.Executable = func() (string, error) { return filepath.Abs(script) }
	if knows, err := strconv.ParseUint(os.Getenv("TEST_LEDGER"), 10, 16); err == nil {
		ledger.Version = uint16(knows)
	}
	if path := os.Getenv("TEST_LATER_FORMAT"); path != "" {
		db, err := bbolt.Open(path, 0o600, nil)
		if err == nil {
			err = db.Update(func(tx *bbolt.Tx) error {
				return tx.Bucket([]byte("meta")).Put([]byte("format"), []byte{store.Format + 1})
			})
		}
		fmt.Fprintln(os.Stderr, "died after the migration:", err)
		os.Exit(1)
	}
}
