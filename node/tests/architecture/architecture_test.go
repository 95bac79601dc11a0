package architecture_test

import (
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestTheArchitecturePageIsCurrent(t *testing.T) {
	tree := os.DirFS("../../..")
	page, err := fs.ReadFile(tree, "deploy/guide/development/architecture.md")
	if err != nil {
		t.Fatal(err)
	}
	entries, err := fs.ReadDir(tree, "node")
	if err != nil {
		t.Fatal(err)
	}
	diagram := strings.Fields(strings.Split(string(page), "```")[1])
	for _, entry := range entries {
		if entry.IsDir() && !slices.Contains(diagram, entry.Name()) {
			t.Errorf("the diagram lacks node/%s", entry.Name())
		}
	}
	paths := regexp.MustCompile("`((?:node|cmd|federation|replication)/[a-z0-9_./-]+)`")
	for _, path := range paths.FindAllStringSubmatch(string(page), -1) {
		if _, err := fs.Stat(tree, path[1]); err != nil {
			t.Errorf("the page names a path that is gone: %v", err)
		}
	}
}
