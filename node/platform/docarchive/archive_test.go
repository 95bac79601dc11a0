package docarchive_test

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"serasi/node/platform/docarchive"
)

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func addLetter(t testing.TB, dir string) {
	a, err := docarchive.Open(dir)
	must(t, err)
	w := docarchive.Writer{Archive: a}
	must(t, errors.Join(w.Add("letter", io.NewSectionReader(strings.NewReader("surat"), 0, 5)), w.Flush()))
}

// FuzzPack checks that a damaged pack or list of retired documents stops nothing, and costs no document of a sound pack.
func FuzzPack(f *testing.F) {
	seed := f.TempDir()
	addLetter(f, seed)
	paths, _ := filepath.Glob(filepath.Join(seed, "*"))
	sound, err := os.ReadFile(paths[0])
	must(f, err)
	f.Add(sound, []byte(`{"letter":[]}`))
	f.Add(sound[:40], []byte(`null`))
	f.Fuzz(func(t *testing.T, pack, retired []byte) {
		dir := t.TempDir()
		must(t, os.WriteFile(filepath.Join(dir, "0-documents-0.zip.age"), pack, 0o600))
		must(t, os.WriteFile(filepath.Join(dir, ".retired-1.json"), retired, 0o600))
		addLetter(t, dir)
		must(t, docarchive.Prune(t.Context(), dir, []string{"backup"}, func(name string) bool { return name == "letter" }))
		_, err := docarchive.Scrub(t.Context(), dir)
		must(t, err)
		a, err := docarchive.Open(dir)
		must(t, err)
		must(t, a.Find("letter", func(r io.Reader) (bool, error) {
			content, err := io.ReadAll(r)
			return string(content) == "surat", err
		}))
	})
}
