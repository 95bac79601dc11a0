package nodetest

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"serasi/node/membership"
	"serasi/node/nodetest/cable"
	"serasi/node/nodetest/wait"
)

// Copy runs a copy of a federation that is founded once for all tests that name the same
// balai. It is for tests that harm their nodes. Any voter may lead; a test that needs other
// settings, or a federation without a past, calls Start.
func Copy(t testing.TB, codes ...string) *Cluster {
	t.Helper()
	c := &Cluster{T: t, clusterState: &clusterState{dir: t.TempDir()}}
	c.lines, c.passed = map[[2]string]*cable.Cable{}, map[string]int{}
	t.Cleanup(c.stop)
	c.startCopy(templateOf(t, codes))
	return c
}

// A template is a federation that was founded and stopped for good. Tests run copies of it.
//
// All copies have the same keys, so they must never meet. A node dials only the cables of
// its own test, which close after the nodes have stopped, and the addresses in the
// template's ledger stay reserved (see FreePort) with nobody listening.
type template struct {
	once    sync.Once
	stopped *Cluster // nil if founding failed
	files   []templateFile
}

// A templateFile is kept in memory, so that nothing is left to remove after the last test.
type templateFile struct {
	name    string
	mode    fs.FileMode
	content []byte
}

var templates sync.Map // codes, joined by spaces -> *template

// templateOf founds a federation when a test first asks for these balai.
func templateOf(t testing.TB, codes []string) *template {
	t.Helper()
	kept, _ := templates.LoadOrStore(strings.Join(codes, " "), &template{})
	tpl := kept.(*template)
	tpl.once.Do(func() {
		c := Start(t, nil, codes...)
		c.stop()
		if err := tpl.read(os.DirFS(c.dir)); err != nil {
			t.Fatal(err)
		}
		tpl.stopped = c
	})
	if tpl.stopped == nil {
		t.Fatalf("the federation of %v was not founded: see the first test that wanted it", codes)
	}
	return tpl
}

// read keeps the data folders and the root keys, but not where to dial.
func (tpl *template) read(dir fs.FS) error {
	return fs.WalkDir(dir, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || strings.HasSuffix(name, ".peers") {
			return err
		}
		f := templateFile{name: name, mode: d.Type()}
		if !d.IsDir() {
			f.content, err = fs.ReadFile(dir, name)
		}
		tpl.files = append(tpl.files, f)
		return err
	})
}

func (f templateFile) write(dir string) error {
	if f.mode.IsDir() {
		return os.MkdirAll(filepath.Join(dir, f.name), 0o700)
	}
	return os.WriteFile(filepath.Join(dir, f.name), f.content, 0o600)
}

// startCopy runs all nodes of a template at once, on ports of their own. Each tells the
// ledger its new address, as a node does that has moved.
func (c *Cluster) startCopy(tpl *template) {
	c.T.Helper()
	wait.Turn()
	begun := time.Now()
	c.officer = tpl.stopped.officer
	for _, original := range tpl.stopped.Balai {
		b := c.newBalai(original.Code)
		b.config.Advertise = b.config.Listen
		for login, token := range original.tokens.Range {
			b.tokens.Store(login, token)
		}
		c.Balai = append(c.Balai, b)
	}
	for _, f := range tpl.files {
		if err := f.write(c.dir); err != nil {
			c.T.Fatal(err)
		}
	}
	c.sideBySide(c.Balai, (*Balai).Start)
	c.Leader()
	for _, b := range c.Balai {
		c.WaitFor(b.Code+" to know the new addresses", func() bool {
			all := b.members()
			return len(all) == len(c.Balai) && !slices.ContainsFunc(all, func(m membership.Member) bool {
				return m.Address != c.Of(string(m.Code)).config.Listen
			})
		})
	}
	c.sideBySide(c.Balai, (*Balai).WaitLevel)
	c.T.Logf("started a copy of %d balai in %.1f s", len(c.Balai), time.Since(begun).Seconds())
}
