// Package sourcefiles finds the project's own files for tests that check the source or the documents.
//
// A pattern that matches nothing fails the test, because such a test would pass without having read anything
// once its files have moved. "**" matches any number of folders.
package sourcefiles

import (
	"slices"
	"strings"
	"testing"

	"github.com/bmatcuk/doublestar/v4"
)

// Matching returns the paths of the files that match the patterns, which are relative to the test's folder.
func Matching(t testing.TB, patterns ...string) []string {
	t.Helper()
	return find(t, patterns, func(string) bool { return false })
}

// WithoutTests is Matching without Go's test files.
func WithoutTests(t testing.TB, patterns ...string) []string {
	t.Helper()
	return find(t, patterns, func(path string) bool { return strings.HasSuffix(path, "_test.go") })
}

func find(t testing.TB, patterns []string, isLeftOut func(path string) bool) []string {
	t.Helper()
	var all []string
	for _, pattern := range patterns {
		found, err := doublestar.FilepathGlob(pattern, doublestar.WithFilesOnly(), doublestar.WithFailOnIOErrors())
		if err != nil {
			t.Fatalf("searching for %s: %v", pattern, err)
		}
		found = slices.DeleteFunc(found, isLeftOut)
		if len(found) == 0 {
			t.Fatalf("no file matches %s", pattern)
		}
		all = append(all, found...)
	}
	return all
}
