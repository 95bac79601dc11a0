package datadir

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"serasi/node/platform/vault"
)

// A markedFolder is started and stopped as a node would do it.
type markedFolder struct {
	t   *testing.T
	cfg Config
}

func (m markedFolder) must(err error) {
	m.t.Helper()
	if err != nil {
		m.t.Fatal(err)
	}
}

func (m markedFolder) shell(script string) {
	m.t.Helper()
	cmd := exec.Command("sh", "-ec", script)
	cmd.Dir = filepath.Dir(m.cfg.Dir)
	m.must(cmd.Run())
}

// run reports whether the start has found a copy.
func (m markedFolder) run(meanwhile string) bool {
	f, err := Create(m.cfg)
	m.must(err)
	m.must(f.NoticeCopy())
	isCopy := f.IsNewCopy()
	m.must(f.SettleCopy())
	m.shell(meanwhile)
	m.must(f.Close())
	return isCopy
}

func TestOnlyACopyIsTakenForACopy(t *testing.T) {
	for script, want := range map[string]bool{
		"true":                                            false,
		"rm node/store.lock":                              false,
		"rm node/copy-marker":                             false, // as release 0.7 left it
		"echo x >>node/copy-marker":                       false,
		"cp -a stopped/. node/":                           true,
		"cp -a running/. node/":                           true,
		"rm -r node; mv stopped node":                     true,
		"mv node old; cp -a old node":                     true,
		"rm -r node stopped/copy-marker; mv stopped node": true,
	} {
		home := t.TempDir()
		root := filepath.Join(home, "root")
		m := markedFolder{t, Config{Dir: filepath.Join(home, "node"), Key: "file:" + root, Tuning: Tuning{MinFree: 1}}}
		m.must(vault.NewFile(root))
		m.run("true")
		m.shell("cp -a node stopped")
		m.run("cp -a node running")
		m.shell(script)
		if first, second := m.run("true"), m.run("true"); first != want || second {
			t.Errorf("after %q, the next starts find a copy: %t, %t", script, first, second)
		}
	}
}

func TestGoldenMarker(t *testing.T) {
	text, err := os.ReadFile("testdata/copy-marker-1")
	if m, isSound := decodeMarker(text); !isSound || m != (marker{"12 1.000000002", "13 3.000000004"}) {
		t.Errorf("%+v: %v", m, err)
	}
}

func FuzzMarker(f *testing.F) {
	f.Add(marker{"1 2.3", "4 5.6"}.encode())
	f.Fuzz(func(t *testing.T, text []byte) {
		if _, isSound := decodeMarker(text); isSound && bytes.Count(text, []byte("\n")) != 4 {
			t.Errorf("%q passes for a marker", text)
		}
	})
}
