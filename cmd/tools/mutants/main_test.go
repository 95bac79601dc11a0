package main

import (
	"bytes"
	"maps"
	"os"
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
