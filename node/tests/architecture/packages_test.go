package architecture_test

import (
	"errors"
	"fmt"
	"go/doc"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

func TestPackageListIsCurrent(t *testing.T) {
	sentences, err := firstSentences(os.DirFS(filepath.Join(top, "node")))
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range folders() {
		if f.name == "client" {
			continue // it is one package, and the table leads to its comment
		}
		want, err := packageList(f, sentences)
		if err != nil {
			t.Fatal(err)
		}
		page := path.Join("node", f.name, "README.md")
		if *update {
			if err := os.WriteFile(filepath.Join(top, page), []byte(want), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		if readDocument(t, page) != want {
			t.Errorf("%s differs from the package comments: run go generate ./node/tests/architecture", page)
		}
	}
}

func TestANewPackageIsListedOrRefused(t *testing.T) {
	for _, tt := range []struct{ file, comment, want string }{
		{"care/loans/a.go", "// Package loans lends\n// things. It has more.", "- `care/loans` lends things.\n"},
		{"care/loans/a_test.go", "// Package loans tests pages.", "- `care/loans` tests pages.\n"},
		{"web/loans/a.go", "// Package loans lends things.", "node/care has no packages"},
		{"care/loans/a.go", "", "node/care/loans needs a comment"},
		{"care/loans/a.go", "// Package loans names the keepers.", `the glossary's term for "keepers"`},
	} {
		sentences, err := firstSentences(fstest.MapFS{tt.file: {Data: []byte(tt.comment + "\npackage loans")}})
		if err != nil {
			t.Fatal(err)
		}
		got, err := packageList(folder{name: "care"}, sentences)
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, tt.want) {
			t.Errorf("%s with %q: want %q in:\n%s", tt.file, tt.comment, tt.want, got)
		}
	}
}

// firstSentences maps each package below the root of tree to its comment's first sentence, without "Package name".
// The sentence is empty if the package has no such comment.
func firstSentences(tree fs.FS) (map[string]string, error) {
	sentences := map[string]string{}
	err := fs.WalkDir(tree, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.Name() == "testdata" {
			return fs.SkipDir
		}
		pkg := path.Dir(name)
		if path.Ext(name) != ".go" || pkg == "." || sentences[pkg] != "" {
			return nil
		}
		src, err := fs.ReadFile(tree, name)
		if err != nil {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, src, parser.PackageClauseOnly|parser.ParseComments)
		if err != nil {
			return err
		}
		sentences[pkg] = ""
		for _, kind := range []string{"Package ", "Command "} {
			if rest, found := strings.CutPrefix(new(doc.Package).Synopsis(file.Doc.Text()), kind+path.Base(pkg)+" "); found {
				sentences[pkg] = rest
			}
		}
		return nil
	})
	return sentences, err
}

const packageListPage = `# The packages of node/%s

<!-- Generated from the package comments and node/README.md. Run make generate after a change. -->

%s [All folders](../README.md).

%s`

// packageList returns the text of a folder's README, or an error that names every package that cannot be listed.
func packageList(f folder, sentences map[string]string) (string, error) {
	var faults []error
	var lines strings.Builder
	for _, pkg := range slices.Sorted(maps.Keys(sentences)) {
		if !matches(f.name+"/...", pkg) {
			continue
		}
		sentence := sentences[pkg]
		if sentence == "" {
			faults = append(faults, fmt.Errorf("node/%s needs a comment that begins with \"Package %s\"", pkg, path.Base(pkg)))
		}
		if term := replacedTermIn(sentence); term != "" {
			faults = append(faults, fmt.Errorf("node/%s: use the glossary's term for %q in its comment's first sentence", pkg, term))
		}
		fmt.Fprintf(&lines, "- `%s` %s\n", pkg, sentence)
	}
	if lines.Len() == 0 {
		return "", fmt.Errorf("node/%s has no packages", f.name)
	}
	return fmt.Sprintf(packageListPage, f.name, f.about, &lines), errors.Join(faults...)
}
