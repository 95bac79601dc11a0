package domain_test

import (
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/testdata/sourcefiles"
)

func TestSay(t *testing.T) {
	err := domain.Conflict.Because("case %s is %s and cannot become %s", "SRK-2026-00001", domain.OnOffer, domain.Closed)
	kind, words := domain.Say(domain.Indonesian, err)
	if kind != domain.Conflict || words != "kasus SRK-2026-00001 berstatus sedang dirujuk dan tidak dapat menjadi ditutup" {
		t.Errorf("%s: %s", kind, words)
	}
	if _, words := domain.Say(domain.English, err); words != "case SRK-2026-00001 is on offer and cannot become closed" {
		t.Errorf("in English: %s", words)
	}
	faults := domain.SayFieldErrors(domain.Indonesian,
		domain.JoinFieldErrors(domain.FieldError{Field: "title", Words: "has 300 characters; at most 200 are possible"}))
	if len(faults) != 1 || faults[0].Words != "berisi 300 huruf; paling banyak 200" {
		t.Errorf("faults: %v", faults)
	}
	if got := domain.Indonesian.Words("never said before"); got != "never said before" {
		t.Errorf("unknown words became %q", got)
	}
}

func TestSayingsAreWhole(t *testing.T) {
	if err := domain.CheckSayings(); err != nil {
		t.Error(err)
	}
}

// TestEverythingIsSaidInIndonesian looks for each text that a person may read
// in the source of the features, and for its own line in the tables: a text that
// only fits the pattern of another comes out garbled.
func TestEverythingIsSaidInIndonesian(t *testing.T) {
	said, found := tables(t), 0
	for dir, files := range featureSources(t) {
		for _, s := range texts(files) {
			found++
			if s.unclear {
				t.Errorf("%s: it cannot be told what %s says; name its words where they are made", dir, s.words)
			} else if !said[verbs.ReplaceAllString(s.words, "%s")] {
				t.Errorf("%s: no Indonesian words for %q", dir, s.words)
			}
		}
	}
	if found < 400 {
		t.Errorf("found %d texts only: the search does not look where they are", found)
	}
}

// A rule that never fails may not be looking.
func TestWhatIsNotSaidIsNoticed(t *testing.T) {
	for name, src := range map[string]string{
		"a refusal": `k.Because("x y")`, "a constant": `k.Because(c)`, "a variable": `w := "p q"; w = "x y"; k.Because(w)`,
		"handed on": `k.Because("%s", c)`, "a value": `k.Because("a %s", "x y")`, "through a helper": `refuse("x y")`,
		"in pieces": `k.Because("x " + "y")`, "a fault": `_ = Fault{Words: "x y"}`, "who knows": `k.Because(w())`,
		"through a helper made here": `add := func(field, why string) { _ = Fault{Words: why} }; add("a b", "x y")`,
	} {
		file, err := parser.ParseFile(token.NewFileSet(), "", `package p
			const c = "x y"
			func refuse(why string) { k.Because(why) }
			func f() { `+src+` }`, 0)
		if err != nil {
			t.Fatal(name, err)
		}
		if !slices.ContainsFunc(texts([]*ast.File{file}), func(s text) bool { return s.unclear || s.words == "x y" }) {
			t.Errorf("%s: not noticed", name)
		}
	}
}

// verbs are where values stand in a text.
var verbs = regexp.MustCompile(`%[a-zA-Z]`)

// tables are the English texts that have Indonesian words of their own.
func tables(t *testing.T) map[string]bool {
	said := map[string]bool{}
	names := sourcefiles.Matching(t, "say/*.json")
	for _, name := range names {
		raw, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		var table map[string]string
		if err := json.Unmarshal(raw, &table); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		for english := range table {
			if said[verbs.ReplaceAllString(english, "%s")] && !strings.Contains(english, "%") {
				t.Errorf("%s: %q has words in another table too", name, english)
			}
			said[verbs.ReplaceAllString(english, "%s")] = true
		}
	}
	return said
}

// featureSources are the sources of all features that say something to people.
func featureSources(t *testing.T) map[string][]*ast.File {
	found := map[string][]*ast.File{}
	for _, path := range sourcefiles.WithoutTests(t, "../**/*.go") {
		if strings.Contains(path, "nodetest") || strings.Contains(path, "webtest") || strings.Contains(path, "simyear") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		found[filepath.Dir(path)] = append(found[filepath.Dir(path)], file)
	}
	return found
}
