package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func writeResults(t *testing.T, files map[string]string) string {
	t.Helper()
	results := t.TempDir()
	if err := os.Mkdir(filepath.Join(results, "gate"), 0o700); err != nil {
		t.Fatal(err)
	}
	for name, content := range files {
		if err := os.WriteFile(filepath.Join(results, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return results
}

func eventAt(second int, pkg, rest string) string {
	return fmt.Sprintf(`{"Time":"2027-01-04T09:00:%02dZ","Package":"serasi/%s",%s}`+"\n", second, pkg, rest)
}

func TestTheTimeGoesToTheTestsThatWereWorking(t *testing.T) {
	did := func(second int, action, test string) string {
		return eventAt(second, "node", fmt.Sprintf(`"Action":%q,"Test":%q`, action, test))
	}
	used := func(second int, pkg string, seconds int) string {
		return eventAt(second, pkg, fmt.Sprint(`"Seconds":`, seconds))
	}
	results := writeResults(t, map[string]string{
		"steps":      "400 210 build\n",
		"gate/steps": "90 50 gate-races\n",
		"gate/json.1": did(1, "run", "TestSweep") + did(2, "pause", "TestSweep") + did(3, "run", "TestAlone") +
			did(5, "pass", "TestAlone") + did(6, "cont", "TestSweep") + did(7, "run", "TestSweep/a") + did(8, "run", "TestSweep/b") +
			did(9, "run", "TestBeside") + `{"Time":"2027-01-`,
		"gate/cpu": used(0, "node", 1) + used(4, "node", 7) + used(10, "node", 30) + used(10, "deploy", 3),
	})
	var out strings.Builder
	if err := printTimes(&out, results); err != nil {
		t.Fatal(err)
	}
	const want = `processor  waited  step (seconds)
      400     210  build
       90      50  make gate: gate-races

processor  test (seconds, in all targets above)
       20  node TestSweep
       10  node TestBeside
        7  node TestAlone
        3  deploy (outside its tests)
        1  node (outside its tests)
        0  all other tests
`
	if out.String() != want {
		t.Errorf("got\n%s\nwant\n%s", &out, want)
	}
}

func TestWithoutResultsItSaysWhatToRun(t *testing.T) {
	if err := printTimes(&strings.Builder{}, t.TempDir()); !errors.Is(err, errNoResults) {
		t.Errorf("got %v", err)
	}
}

func TestTheRecorderFindsThisTestProgram(t *testing.T) {
	root, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	r := recorder{out: json.NewEncoder(&out), root: root}
	for range 10_000 { // looking uses processor time itself, and one tick is enough
		if err := r.look(os.Getppid()); err != nil {
			t.Fatal(err)
		}
		if strings.Contains(out.String(), `"Package":"serasi/cmd/tools/testtimes"`) {
			return
		}
	}
	t.Errorf("its samples are %.500s", &out)
}
