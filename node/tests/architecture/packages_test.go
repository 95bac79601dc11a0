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

// areas are the sections of node/README.md: the folders of node, from the lowest layer up.
var areas = []struct{ name, about, patterns string }{
	{"client", "The Go client. No other package is public.", "client"},
	{"domain", "The types and rules that all features share. They use no clock, disk or network.", "domain/..."},
	{"platform", "What every feature runs on: the database, access control and background jobs.", "platform/..."},
	{"cluster", "Members, messages between balai, health and upgrades.", "cluster/..."},
	{"cases", "The case file.", "cases/..."},
	{"referrals", "Moving a person to another balai or a partner, and taking one in.", "referrals/..."},
	{"care", "Daily work with the people whom a balai serves.", "care/..."},
	{"office", "Desk work across many cases: tasks, lists, reports and imports.", "office/..."},
	{"api", "The interfaces for programs. They hold no business rules.", "api/..."},
	{"web", "The pages, grouped like the features. `web/parts` has what they share.", "web/..."},
	{"server", "Opens the data directory, joins the federation, and starts everything else.", "server/..."},
	{"tests", "Tests of whole nodes, and their tools. Other tests lie beside the code.", "tests/..."},
}

const packageListHead = `# The packages of a node

<!-- Generated from the package comments and node/tests/architecture/packages_test.go. Run make generate after a change. -->

A *node* is the server of one *balai*, a social-rehabilitation centre. A *handoff* transfers a case to another balai,
and the *ledger* is the replicated log of who is responsible for it.
Package ` + "`server`" + ` connects and starts the packages below.
[Architecture](../deploy/guide/development/architecture.md) shows how the areas call each other,
and [the glossary](../deploy/guide/reference/glossary.md) explains other words.
`

func TestPackageListIsCurrent(t *testing.T) {
	sentences, err := firstSentences(os.DirFS(filepath.Join(top, "node")))
	if err != nil {
		t.Fatal(err)
	}
	want, err := packageList(sentences)
	if err != nil {
		t.Fatal(err)
	}
	if *update {
		if err := os.WriteFile(filepath.Join(top, "node", "README.md"), []byte(want), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if readDocument(t, "node/README.md") != want {
		t.Error("node/README.md differs from the package comments: run go generate ./node/tests/architecture")
	}
	for _, area := range areas {
		for pattern := range strings.FieldsSeq(area.patterns) {
			if _, err := os.Stat(filepath.Join(top, "node", strings.TrimSuffix(pattern, "/..."))); err != nil {
				t.Errorf("the area %s names a package that is gone: %v", area.name, err)
			}
		}
	}
}

func TestANewPackageIsListedOrRefused(t *testing.T) {
	for _, tt := range []struct{ file, comment, want string }{
		{"care/loans/a.go", "// Package loans lends\n// things. It has more.", "a balai serves.\n\n- `care/loans` lends things.\n"},
		{"web/loans/a_test.go", "// Package loans tests pages.", "they share.\n\n- `web/loans` tests pages.\n"},
		{"loans/a.go", "// Package loans lends things.", "node/loans has no area"},
		{"care/loans/a.go", "", "node/care/loans needs a comment"},
		{"care/loans/a.go", "// Package loans names the keepers.", `the glossary's term for "keepers"`},
	} {
		sentences, err := firstSentences(fstest.MapFS{tt.file: {Data: []byte(tt.comment + "\npackage loans")}})
		if err != nil {
			t.Fatal(err)
		}
		got, err := packageList(sentences)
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

// areaOf returns the name of a package's area, or "" if no pattern matches it.
func areaOf(pkg string) (name string) {
	longest := 0
	for _, area := range areas {
		for pattern := range strings.FieldsSeq(area.patterns) {
			if root := strings.TrimSuffix(pattern, "/..."); matches(pattern, pkg) && len(root) > longest {
				name, longest = area.name, len(root)
			}
		}
	}
	return name
}

// packageList returns the text of node/README.md, or an error that names every package that cannot be listed.
func packageList(sentences map[string]string) (string, error) {
	var faults []error
	lines := map[string]string{}
	for _, pkg := range slices.Sorted(maps.Keys(sentences)) {
		area, sentence := areaOf(pkg), sentences[pkg]
		if area == "" {
			faults = append(faults, fmt.Errorf("node/%s has no area: add it to areas in packages_test.go", pkg))
		}
		if sentence == "" {
			faults = append(faults, fmt.Errorf("node/%s needs a comment that begins with \"Package %s\"", pkg, path.Base(pkg)))
		}
		if term := replacedTermIn(sentence); term != "" {
			faults = append(faults, fmt.Errorf("node/%s: use the glossary's term for %q in its comment's first sentence", pkg, term))
		}
		lines[area] += fmt.Sprintf("- `%s` %s\n", pkg, sentence)
	}
	var page strings.Builder
	page.WriteString(packageListHead)
	for _, area := range areas {
		fmt.Fprintf(&page, "\n## %s\n\n%s\n\n%s", area.name, area.about, lines[area.name])
	}
	return page.String(), errors.Join(faults...)
}
