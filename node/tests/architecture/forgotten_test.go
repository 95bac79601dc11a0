package architecture_test

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"
	"testing"
)

// A file that no table hook names is swept away after a day.
func TestWhoeverStoresAFileNamesIt(t *testing.T) {
	stores, names := map[string]bool{}, map[string]bool{}
	typed(t).eachUse(func(used types.Object, in string, _ ast.Decl) {
		feature := typed(t).featureOf(in)
		switch {
		case used.Name() == "PutBlob":
			stores[feature] = true
		case used.Name() == "Files" && used.Pkg().Path() == "serasi/node/platform/feature":
			names[feature] = true
		}
	})
	for feature := range stores {
		if !names[feature] {
			t.Errorf("%s stores files, and has no keeper with Files", feature)
		}
	}
	if len(stores) < 3 {
		t.Errorf("only %v store files", stores)
	}
}

// Whoever adds a table must say whether somebody can wait in it, or they would wait unseen.
func TestEachTableWaitsOrIsQuiet(t *testing.T) {
	quiet := linesOf(t, "testdata/quiet*.txt")
	src, read := typed(t), map[string]bool{}
	src.eachUse(func(used types.Object, in string, _ ast.Decl) {
		if (in == "tasklist" || in == "renewal") && used.Pkg() != nil && used.Pkg().Name() == "table" { // in its lists of tables
			read[used.Name()] = true
		}
	})
	for name := range src.tableNames() {
		if read[name] == slices.Contains(quiet, name) {
			t.Errorf("table.%s must be either in a list of node/office/tasklist, or in a file testdata/quiet*.txt", name)
		}
	}
}

// A feature that is not registered gets no events, so it would go on creating tasks about a person who has died.
func TestEveryFeatureIsRegistered(t *testing.T) {
	features, registered := map[string]bool{}, typed(t).registeredFeatures()
	typed(t).eachUse(func(used types.Object, in string, _ ast.Decl) {
		feature := typed(t).featureOf(in)
		if used.Name() == "Base" && used.Pkg().Path() == "serasi/node/platform/feature" &&
			feature != "datadir" && !strings.HasPrefix(feature, "feature") {
			features[feature] = true
		}
	})
	for feature := range features {
		if registered[feature] == nil {
			t.Errorf("%s has a feature.Base, and its wiring file in node/server does not register it", feature)
		}
	}
	if len(features) < 10 {
		t.Errorf("only %v are rooms", features)
	}
}
