package architecture_test

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
)

// A folder is one row of the table in node/README.md. That table is the only list of the layers.
type folder struct{ name, about string }

var folderRow = regexp.MustCompile("(?m)^[|] \\[`(\\w+)`\\]\\(.+\\) [|] (.+) [|]$")

// folders returns the folders of node, from the lowest layer up.
var folders = sync.OnceValue(func() []folder {
	page, err := os.ReadFile(filepath.Join(top, "node", "README.md"))
	if err != nil {
		panic(err)
	}
	var all []folder
	for _, row := range folderRow.FindAllStringSubmatch(string(page), -1) {
		all = append(all, folder{name: row[1], about: row[2]})
	}
	return all
})

// layers returns the folders of the module, from the lowest layer up.
var layers = sync.OnceValue(func() []string {
	all := []string{"testdata", "federation", "replication"}
	for _, f := range folders() {
		all = append(all, "node/"+f.name)
	}
	return append(all, "cmd")
})

// layerOf returns the place of a package in layers, or -1 if it is in none of those folders.
func layerOf(pkg string) int {
	return slices.IndexFunc(layers(), func(layer string) bool { return matches(layer+"/...", pkg) })
}

func TestTheReadmeOfNodeListsEachFolder(t *testing.T) {
	entries, err := os.ReadDir(filepath.Join(top, "node"))
	if err != nil {
		t.Fatal(err)
	}
	var present, listed []string
	for _, entry := range entries {
		if entry.Name() != "README.md" {
			present = append(present, entry.Name())
		}
	}
	for _, f := range folders() {
		listed = append(listed, f.name)
	}
	slices.Sort(listed)
	if !slices.Equal(present, listed) {
		t.Errorf("node has %v, and its README lists %v", present, listed)
	}
}

func TestThePictureOfTheLayersHasTheirOrder(t *testing.T) {
	picture := strings.Split(readDocument(t, "deploy/guide/development/architecture.md"), "```")[1]
	drawn := regexp.MustCompile(`(?m)^[a-z/]+`).FindAllString(picture, -1)
	slices.Reverse(drawn)
	if want := layers()[1:]; !slices.Equal(drawn, want) { // the picture leaves out testdata
		t.Errorf("from the bottom, architecture.md draws %v, want %v", drawn, want)
	}
}

// A rule whose pattern matches no package guards nothing, or allows what a later package of that name does.
func TestEachPatternOfTheRulesMatchesAPackage(t *testing.T) {
	patterns := slices.Concat(interfacePackages, featurePackages, standalone, sharedByPages, pure, impure)
	for pattern, users := range protected {
		patterns = append(append(patterns, pattern), users...)
	}
	for _, users := range fences {
		patterns = append(patterns, users...)
	}
	packages := slices.Collect(maps.Keys(importGraph(t)))
	for _, pattern := range patterns {
		if !slices.ContainsFunc(packages, func(pkg string) bool { return matches(pattern, pkg) }) {
			t.Errorf("no package matches %s", pattern)
		}
	}
}
