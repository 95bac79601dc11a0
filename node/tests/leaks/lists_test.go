package leaks_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// A line is one line of a file in testdata.
type line struct {
	at   string // file and number
	text string
}

// linesOf leaves out comments and empty lines. After story.txt it reads each story_ROOM.txt, and so for any list.
func linesOf(t *testing.T, file string) (all []line) {
	ofFeatures, _ := filepath.Glob(filepath.Join("testdata", strings.Replace(file, ".", "_*.", 1))) // the pattern is well formed
	for _, path := range append([]string{filepath.Join("testdata", file)}, ofFeatures...) {
		content, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		for i, text := range strings.Split(string(content), "\n") {
			if text = strings.TrimSpace(text); text != "" && !strings.HasPrefix(text, "#") {
				all = append(all, line{fmt.Sprintf("%s:%d", path, i+1), text})
			}
		}
	}
	return all
}

// columns splits a line at its bars, and ends the test unless it has n columns that all say something.
func (l line) columns(t *testing.T, n int) []string {
	all := strings.Split(l.text, "|")
	for i := range all {
		if all[i] = strings.TrimSpace(all[i]); all[i] == "" || len(all) != n {
			t.Fatalf("%s: want %d columns, none of them empty", l.at, n)
		}
	}
	return all
}

// A pattern is one of the names of a column, in which * stands for anything.
type pattern struct {
	text string
	*regexp.Regexp
	used bool
}

// patterns are the names of a column, which commas divide.
type patterns []*pattern

func patternsOf(column string) (all patterns) {
	for text := range strings.SplitSeq(column, ",") {
		text = strings.TrimSpace(text)
		all = append(all, &pattern{text: text, Regexp: regexp.MustCompile("^" + strings.ReplaceAll(regexp.QuoteMeta(text), `\*`, ".*") + "$")})
	}
	return all
}

func (all patterns) match(name string) bool {
	for _, p := range all {
		if p.MatchString(name) {
			return true
		}
	}
	return false
}

// use is match, and remembers which patterns were of use.
func (all patterns) use(name string) (matched bool) {
	for _, p := range all {
		if p.MatchString(name) {
			p.used, matched = true, true
		}
	}
	return matched
}

func (all patterns) unused() (texts []string) {
	for _, p := range all {
		if !p.used {
			texts = append(texts, p.text)
		}
	}
	return texts
}

// A list is a file whose lines give names, and then a value or a reason for them.
type list []listed

type listed struct {
	at    string
	names patterns
	says  string
}

func readList(t *testing.T, file string) (all list) {
	for _, l := range linesOf(t, file) {
		c := l.columns(t, 2)
		all = append(all, listed{l.at, patternsOf(c[0]), c[1]})
	}
	return all
}

// lookUp returns what the first line with that name says.
func (l list) lookUp(name string) (says string, found bool) {
	for _, entry := range l {
		if entry.names.use(name) {
			return entry.says, true
		}
	}
	return "", false
}

// stale names all that nobody has looked up.
func (l list) stale() (faults []string) {
	for _, entry := range l {
		if unused := entry.names.unused(); unused != nil {
			faults = append(faults, fmt.Sprintf("%s: nothing needs %q any more; take it out", entry.at, unused))
		}
	}
	return faults
}
