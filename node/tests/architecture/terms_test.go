package architecture_test

import (
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"serasi/testdata/sourcefiles"
)

// replacedTerms are words of the code for which deploy/guide/reference/glossary.md has a usual term.
// Those that also have an everyday meaning, such as "line", are matched only in phrases.
var replacedTerms = regexp.MustCompile(`(?i)\b(` + strings.Join([]string{
	`keepers?`, `carriers?`, `carr(y|ies|ied) (for|by)`, `go-betweens?`, `noes`, `errands?`, `verbs?`, `incarnations?`,
	`lamps?`, `ailments?`, `grave(ly)?`, `unwell`, `mend(s|ed|ing)?`, `reckon(s|ed)?`, `telephones?`, `doubles`,
	`secret cases?`, `secrecy groups?`, `sealed cop(y|ies)`, `(this|its) door`, `(its|poor) line`, `line (to|here)`,
	`(?-i:admin IT)`, `k officers`,
}, "|") + `)\b`)

// releasedNames are commands, settings and codes, which keep their names.
var releasedNames = regexp.MustCompile("`[^`\n]+`|serasi keeper|--[a-z-]+|public-carrier")

func replacedTermIn(text string) string {
	return replacedTerms.FindString(releasedNames.ReplaceAllString(text, ""))
}

func checkTerms(t *testing.T, file, text string) {
	t.Helper()
	if term := replacedTermIn(text); term != "" {
		t.Errorf("%s: use the glossary's term for %q in: %s", file, term, text)
	}
}

func TestReplacedTermsAreNoticed(t *testing.T) {
	for text, want := range map[string]string{
		"Ask the keepers":              "keepers",
		"Mend it: serasi keeper list":  "Mend",
		"run serasi keeper give-up":    "",
		"amend `keeper.none` by phone": "",
	} {
		if got := replacedTermIn(text); got != want {
			t.Errorf("%q: found %q, want %q", text, got, want)
		}
	}
}

// Every error and finding that a person reads is a key of the translation tables.
func TestErrorsAndFindingsUseTheUsualTerms(t *testing.T) {
	files := sourcefiles.Matching(t, "../../domain/say/*.json")
	for _, file := range files {
		if filepath.Base(file) == "released.json" {
			continue
		}
		raw, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		var translations map[string]string
		if err := json.Unmarshal(raw, &translations); err != nil {
			t.Fatal(err)
		}
		for english := range translations {
			if strings.Contains(english, " ") { // a single word is a code
				checkTerms(t, file, english)
			}
		}
	}
}

// The page of settings also has their help texts.
func TestReferencePagesUseTheUsualTerms(t *testing.T) {
	for _, page := range []string{"reference/settings.md", "reference/health-codes.md", "reference/limits.md", "reference/metrics.md"} {
		raw, err := os.ReadFile(filepath.Join(top, "deploy", "guide", page))
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(string(raw)) {
			checkTerms(t, page, line)
		}
	}
}

func TestCommandsUseTheUsualTerms(t *testing.T) {
	found := 0
	err := filepath.WalkDir(filepath.Join(top, "cmd"), func(path string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(path) != ".go" || strings.HasSuffix(path, "_test.go") {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		for _, text := range englishTexts(file) {
			found++
			checkTerms(t, path, text)
		}
		return nil
	})
	if err != nil || found < 1000 {
		t.Fatalf("found %d texts: %v", found, err)
	}
}

// englishTexts returns the literals in the second argument of each call T(indonesian, english).
func englishTexts(file *ast.File) (texts []string) {
	for node := range ast.Preorder(file) {
		call, ok := node.(*ast.CallExpr)
		if !ok || len(call.Args) != 2 {
			continue
		}
		method, ok := call.Fun.(*ast.SelectorExpr)
		if !ok || method.Sel.Name != "T" {
			continue
		}
		for part := range ast.Preorder(call.Args[1]) {
			if literal, ok := part.(*ast.BasicLit); ok {
				texts = append(texts, strings.ReplaceAll(strings.Trim(literal.Value, "`"), `\n`, " "))
			}
		}
	}
	return texts
}
