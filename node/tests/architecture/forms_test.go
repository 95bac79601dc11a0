package architecture_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

// The frame finds the forms that must not be sent twice by the text `<form method="post"`.
func TestEveryFormBeginsWithItsMethod(t *testing.T) {
	formTag := regexp.MustCompile(`<form\b[^>]*`)
	methodFirst := regexp.MustCompile(`^<form\s+method=("post"|"get"|"dialog"|\{)`)
	templates := os.DirFS(filepath.Join(top, "node"))
	forms := 0
	err := fs.WalkDir(templates, ".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(path) != ".templ" {
			return err
		}
		text, err := fs.ReadFile(templates, path)
		if err != nil {
			return err
		}
		for _, tag := range formTag.FindAll(text, -1) {
			forms++
			if !methodFirst.Match(tag) {
				t.Errorf("node/%s: write the method first, in lower case: %s", path, tag)
			}
		}
		return nil
	})
	if err != nil || forms == 0 {
		t.Fatalf("read %d forms: %v", forms, err)
	}
}
