// Package guidepage generates reference pages of the guide from templates, and tests that they are current.
package guidepage

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"text/template"
	"time"
)

// Check renders testdata/FILE.tmpl and compares the result with deploy/guide/FOLDER/FILE. With update it writes the page.
func Check(t *testing.T, name string, funcs template.FuncMap, data any, update bool) {
	t.Helper()
	source := filepath.Base(name) + ".tmpl"
	page, err := template.New(source).Option("missingkey=error").Funcs(funcs).ParseFiles(filepath.Join("testdata", source))
	if err != nil {
		t.Fatal(err)
	}
	var want strings.Builder
	if err := page.Execute(&want, data); err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(moduleRoot(t), "deploy", "guide", name)
	if update {
		if err := os.WriteFile(path, []byte(want.String()), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	got, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if string(got) != want.String() {
		t.Errorf("deploy/guide/%s differs from the code and testdata/%s: run make generate", name, source)
	}
}

func moduleRoot(t *testing.T) string {
	t.Helper()
	dir, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	for ; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			return dir
		}
	}
	t.Fatal("the test runs outside the module")
	return ""
}

// Duration writes d in the largest unit that needs no rounding.
func Duration(d time.Duration) string {
	units := []struct {
		name   string
		length time.Duration
	}{{"day", 24 * time.Hour}, {"hour", time.Hour}, {"minute", time.Minute}, {"second", time.Second}}
	for _, unit := range units {
		if d == unit.length {
			return "1 " + unit.name
		}
		if d%unit.length == 0 {
			return fmt.Sprintf("%d %ss", int64(d/unit.length), unit.name)
		}
	}
	return d.String()
}
