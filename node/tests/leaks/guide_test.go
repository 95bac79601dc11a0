package leaks_test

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
	const file, mark = "../../../deploy/guide/reference/threat-model.md", "## What the search for leaks finds\n"
	page, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	head, _, _ := strings.Cut(string(page), mark)
	want := head + mark + "\nThis table lists the known limits. It is generated from " +
		"[the leak test's exceptions](../../../node/tests/leaks/testdata/exceptions.txt).\n" +
		"That file also lists what is visible by design, and to whom. " +
		"[Its design](../../../node/tests/leaks/DESIGN.md) describes the test.\n\n" +
		"| when a case is | what remains visible |\n|---|---|\n"
	words := strings.NewReplacer("*", "", "restored: ", "", absence, "confidential", "later secret", "made confidential later",
		"secret with", "confidential", "secret episode", "beside a confidential case of the same person", "secret", "confidential")
	for _, l := range linesOf(t, "exceptions.txt") {
		switch c := l.columns(t, 6); c[4] {
		case "limit":
			want += fmt.Sprintf("| %s | %s |\n", words.Replace(c[0]), c[5])
		case "leak":
			want += fmt.Sprintf("| %s | **not fixed yet**: %s |\n", words.Replace(c[0]), c[5])
		}
	}
	if *update {
		if err := os.WriteFile(file, []byte(want), 0o644); err != nil {
			t.Fatal(err)
		}
	} else if string(page) != want {
		t.Error("reference/threat-model.md is out of date: run go test ./node/tests/leaks -run TestGuideOfLimits -update")
	}
}
