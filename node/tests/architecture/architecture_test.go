package architecture_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func readDocument(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(top, name))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestTheArchitecturePageIsCurrent(t *testing.T) {
	page := readDocument(t, "deploy/guide/development/architecture.md")
	page += readDocument(t, "deploy/guide/development/features.md")
	paths := regexp.MustCompile("`((?:node|cmd|federation|replication)/[a-z0-9_./-]+)`")
	for _, path := range paths.FindAllStringSubmatch(page, -1) {
		if _, err := os.Stat(filepath.Join(top, path[1])); err != nil {
			t.Errorf("architecture.md or features.md names a path that is gone: %v", err)
		}
	}
}

func TestTheReadmeStaysShort(t *testing.T) {
	if lines := strings.Count(readDocument(t, "README.md"), "\n"); lines > 110 {
		t.Errorf("README.md has %d lines, and may have 110: move something to the guide", lines)
	}
}

func TestEachReleaseHasItsSectionsInOneOrder(t *testing.T) {
	order := regexp.MustCompile(`^To do;Highlights;(Leaks closed;)?(Corrected results;)?(Stricter;)?(Deprecated;)?(Also new[^;]*;)*$`)
	heading := regexp.MustCompile(`(?m)^### (.+)$`)
	for _, release := range strings.Split(readDocument(t, "CHANGELOG.md"), "\n## ")[1:] {
		number, _, _ := strings.Cut(release, " ")
		_, highlights, _ := strings.Cut(release, "\n### Highlights")
		highlights, _, _ = strings.Cut(highlights, "\n### ")
		if n := strings.Count(highlights, "\n- "); n < 1 || n > 10 {
			t.Errorf("release %s has %d highlights, and needs one to ten", number, n)
		}
		var sections strings.Builder
		for _, found := range heading.FindAllStringSubmatch(release, -1) {
			sections.WriteString(found[1] + ";")
		}
		if !order.MatchString(sections.String()) {
			t.Errorf("release %s has the sections %s, which do not match %s", number, &sections, order)
		}
	}
}
