package main

import (
	"bytes"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func TestEachKindOfGuardIsFoundAndJudged(t *testing.T) {
	var report bytes.Buffer
	o := options{jobs: 2, run: ".", timeout: 5 * time.Minute, grace: 5 * time.Minute}
	if err := measure(&report, o, []string{"./testdata/archive"}); err != nil {
		t.Fatal(err)
	}
	want, err := os.ReadFile("testdata/report.txt")
	if err != nil || !bytes.Equal(report.Bytes(), want) {
		t.Errorf("the report is\n%s\nwant\n%s\n%v", &report, want, err)
	}
}

func TestAPartOfAFeatureIsJudgedByTheTestsOfTheFeature(t *testing.T) {
	const root = "../../.."
	for mutated, want := range map[string]string{
		"node/referrals/handoff":                         "node/referrals/handoff",
		"node/referrals/handoff/internal/outbox":         "node/referrals/handoff",
		"node/referrals/handoff/internal/packet/inbound": "node/referrals/handoff",
		"node/cases/caseload/internal/casewrite":         "node/cases/caseload",
		"node/cases/privacy":                             "node/platform/access",
		"replication/internal/fsm":                       "replication/internal/fsm",
	} {
		src := source{importPath: "serasi/" + mutated, dir: filepath.Join(root, mutated)}
		if _, err := os.Stat(src.dir); err != nil {
			t.Errorf("%s has moved, so tested may no longer know the layout: %v", mutated, err)
		}
		importPath, dir := src.tested()
		if importPath != "serasi/"+want || dir != filepath.Join(root, want) {
			t.Errorf("%s is judged by the tests of %s in %s, want those of %s", mutated, importPath, dir, want)
		}
	}
}

func TestASampleDependsOnlyOnItsSeed(t *testing.T) {
	names := strings.Split("abcdefghijklmnopqrstuvwxyz", "")
	first, _ := choose(names, options{sample: 5, seed: 1})
	again, _ := choose(names, options{sample: 5, seed: 1})
	other, _ := choose(names, options{sample: 5, seed: 2})
	if len(first) != 5 || !maps.Equal(first, again) || maps.Equal(first, other) {
		t.Errorf("seed 1 gives %v and %v, seed 2 gives %v", first, again, other)
	}
}

func TestWhatWasCaughtIsNotTriedAgain(t *testing.T) {
	const caughtBefore, open = `archive.checkRole: role == "" => false`, `archive.checkRole: role == "admin" => false`
	chosen, err := choose([]string{caughtBefore, open}, options{after: "testdata/report.txt"})
	if err != nil || chosen[caughtBefore] || !chosen[open] {
		t.Errorf("chosen: %v, %v", chosen, err)
	}
}
