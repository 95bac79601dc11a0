package leaktest_test

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"
)

var update = flag.Bool("update", false, "write the guide anew")

// The threat model ends with the limits and the leaks of testdata/exceptions.txt.
func TestGuideOfLimits(t *testing.T) {
	const file, mark = "../../deploy/guide/threats.md", "## What the search for leaks finds\n"
	page, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	head, _, _ := strings.Cut(string(page), mark)
	want := head + mark + "\nThis table is drawn from [the exceptions](../../node/leaktest/testdata/exceptions.txt) of [the search for leaks](testing.md#the-search-for-leaks). " +
		"That file also has what is meant to show, and who sees what where.\n\n| when a person is | what still shows |\n|---|---|\n"
	words := strings.NewReplacer("*", "", absence, "secret", "secret with", "secret", "secret episode", "secret in another episode", "restored: ", "")
	for _, l := range linesOf(t, "exceptions.txt") {
		switch c := l.columns(t, 6); c[4] {
		case "limit":
			want += fmt.Sprintf("| %s | %s |\n", words.Replace(c[0]), c[5])
		case "leak":
			want += fmt.Sprintf("| %s | **not mended yet**: %s |\n", words.Replace(c[0]), c[5])
		}
	}
	if *update {
		if err := os.WriteFile(file, []byte(want), 0o644); err != nil {
			t.Fatal(err)
		}
	} else if string(page) != want {
		t.Error("threats.md is out of date: run go test ./node/leaktest -run TestGuideOfLimits -update")
	}
}
