package main

import (
	"path"
	"slices"
	"strings"
)

// An event is a line of go test -json, or a sample.
type event struct {
	sample
	Action string
	Test   string
}

// A testName is a test function. The time in which no test of a package ran has an empty function.
type testName struct{ pkg, function string }

// begunTests holds the tests and subtests of one package that have not ended, and whether each is paused.
type begunTests map[string]bool

// working lists the function of each test that neither is paused nor waits for a subtest.
func (begun begunTests) working() (functions []string) {
	hasSubtest := map[string]bool{}
	for test := range begun {
		for parent := path.Dir(test); parent != "." && parent != "/"; parent = path.Dir(parent) {
			hasSubtest[parent] = true
		}
	}
	for test, isPaused := range begun {
		if !isPaused && !hasSubtest[test] {
			function, _, _ := strings.Cut(test, "/")
			functions = append(functions, function)
		}
	}
	return functions
}

// shareOut adds each sample to the tests that were working when it was taken.
func shareOut(events []event, seconds map[testName]float64) {
	slices.SortStableFunc(events, func(a, b event) int { return a.Time.Compare(b.Time) })
	packages := map[string]begunTests{}
	for _, e := range events {
		if packages[e.Package] == nil || e.Action == "start" {
			packages[e.Package] = begunTests{}
		}
		begun := packages[e.Package]
		switch e.Action {
		case "run", "cont", "pause":
			begun[e.Test] = e.Action == "pause"
		case "pass", "fail", "skip":
			delete(begun, e.Test)
		case "":
			functions := begun.working()
			if len(functions) == 0 {
				functions = []string{""}
			}
			for _, function := range functions {
				seconds[testName{e.Package, function}] += e.Seconds / float64(len(functions))
			}
		}
	}
}
