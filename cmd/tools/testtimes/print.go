package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

const listedTests = 30

var errNoResults = errors.New("there are no results; run make test or .ci/run first")

// printTimes prints the steps and the most expensive tests in the folder of results.
func printTimes(out io.Writer, results string) error {
	recordings, err := filepath.Glob(filepath.Join(results, "*", "cpu"))
	if err != nil {
		return err
	}
	if len(recordings) == 0 {
		return errNoResults
	}
	fmt.Fprintln(out, "processor  waited  step (seconds)")
	if err := printSteps(out, results, ""); err != nil {
		return err
	}
	seconds := map[testName]float64{}
	for _, recording := range recordings {
		target := filepath.Dir(recording)
		if err := printSteps(out, target, "make "+filepath.Base(target)+": "); err != nil {
			return err
		}
		events, err := readEvents(target)
		if err != nil {
			return err
		}
		shareOut(events, seconds)
	}
	printTests(out, seconds)
	return nil
}

// printSteps prints the file that .ci/steps.sh has written into a folder, if there is one.
func printSteps(out io.Writer, folder, prefix string) error {
	steps, err := os.ReadFile(filepath.Join(folder, "steps"))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	for line := range strings.Lines(string(steps)) {
		if cells := strings.SplitN(line, " ", 3); len(cells) == 3 {
			fmt.Fprintf(out, "%9s %7s  %s%s", cells[0], cells[1], prefix, cells[2])
		}
	}
	return nil
}

func printTests(out io.Writer, seconds map[testName]float64) {
	tests := slices.SortedFunc(maps.Keys(seconds), func(a, b testName) int {
		return cmp.Or(cmp.Compare(seconds[b], seconds[a]), cmp.Compare(a.pkg, b.pkg), cmp.Compare(a.function, b.function))
	})
	fmt.Fprintln(out, "\nprocessor  test (seconds, in all targets above)")
	var others float64
	for i, test := range tests {
		if i >= listedTests {
			others += seconds[test]
			continue
		}
		function := cmp.Or(test.function, "(outside its tests)")
		fmt.Fprintf(out, "%9.0f  %s %s\n", seconds[test], strings.TrimPrefix(test.pkg, "serasi/"), function)
	}
	fmt.Fprintf(out, "%9.0f  all other tests\n", others)
}

// readEvents reads the samples of one target, and what go test has reported there.
func readEvents(target string) ([]event, error) {
	files, err := filepath.Glob(filepath.Join(target, "json.*"))
	if err != nil {
		return nil, err
	}
	var events []event
	for _, file := range append(files, filepath.Join(target, "cpu")) {
		content, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		for line := range bytes.Lines(content) {
			var e event
			// An interrupted run leaves half a line.
			if json.Unmarshal(line, &e) == nil && e.Action != "output" {
				events = append(events, e)
			}
		}
	}
	return events, nil
}
