package architecture_test

import (
	"go/ast"
	"go/types"
	"os"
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
	quiet, graph := linesOf(t, "testdata/quiet*.txt"), typed(t).references()
	roots := []string{
		"tasklist.reader.follow", "tasklist.inputs.read", "tasklist.ownSources", "renewal.Sources",
		"caseload.Cases.duesIn", "caseload.Cases.Unasked",
	}
	for _, provider := range graph.taskProviders(t) {
		roots = append(roots, provider.Pkg().Name()+".Tasks")
	}
	read := graph.tablesReachedFrom(t, roots)
	for name := range typed(t).tableNames() {
		switch way, isQuiet := read[name], slices.Contains(quiet, name); {
		case way == "" && !isQuiet:
			t.Errorf("table.%s must be either read for the task list, or in a file testdata/quiet*.txt", name)
		case way != "" && isQuiet:
			t.Errorf("take %s out of testdata/quiet*.txt: it is read by %s", name, way)
		}
	}
}

// taskProviders returns the functions with which features declare their tasks.
func (g referenceGraph) taskProviders(t *testing.T) (all []*types.Func) {
	for name, declared := range g.byName {
		fn, isFunc := declared.(*types.Func)
		if isFunc && strings.HasSuffix(name, ".Tasks") && fn.Signature().Results().String() == "(serasi/node/domain/todo.Provider)" {
			all = append(all, fn)
		}
	}
	if len(all) < 10 {
		t.Errorf("only %v declare tasks", all)
	}
	return all
}

func TestAFeatureBringsItsOwnTasks(t *testing.T) {
	graph, usedBy := typed(t).references(), map[types.Object][]string{}
	typed(t).eachUse(func(used types.Object, in string, _ ast.Decl) {
		if used.Name() == "Tasks" {
			usedBy[used] = append(usedBy[used], in)
		}
	})
	forTests, err := os.ReadFile(top + "/node/tests/tasktest/tasktest.go")
	if err != nil {
		t.Fatal(err)
	}
	imports := importGraph(t)["node/office/tasklist"]
	for _, provider := range graph.taskProviders(t) {
		pkg := provider.Pkg()
		if !slices.ContainsFunc(usedBy[provider], func(in string) bool { return strings.HasSuffix(in, ".Hooks") }) {
			t.Errorf("%s.Tasks is not among the feature's Hooks", pkg.Name())
		}
		if !strings.Contains(string(forTests), pkg.Name()+".Tasks(") {
			t.Errorf("add %s.Tasks to tasktest.Providers, so that its kinds are tested", pkg.Name())
		}
		if slices.Contains(imports, strings.TrimPrefix(pkg.Path(), "serasi/")) {
			t.Errorf("tasklist imports %s: use a field of todo.Provider or todo.Kind instead", pkg.Name())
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
