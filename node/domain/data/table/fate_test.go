package table_test

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain/data/table"
)

func TestEveryTableDeclaresItsFate(t *testing.T) {
	if err := table.Check(table.All()); err != nil {
		t.Error(err)
	}
	for _, undeclared := range []table.Table{
		{Name: "loans", Holds: table.Nothing},
		{Name: "loans", Holds: table.TheCase, Scope: table.CaseScope, Stays: "it is about this balai"},
	} {
		if err := table.Check([]table.Table{undeclared}); err == nil || !strings.Contains(err.Error(), `"loans" needs a fate`) {
			t.Errorf("a table without a fate gives %v", err)
		}
	}
}

func TestGuideOfWhatAMergerLeavesBehind(t *testing.T) {
	const file, header = "../../../referrals/merger/DESIGN.md", "| tables | why they stay |\n|---|---|\n"
	page, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	byReason := map[string][]string{}
	for _, d := range table.All() {
		reason := d.Fate.Lost
		if reason == "" {
			continue
		}
		if d.Moves() {
			reason = "they move, except " + reason
		}
		byReason[reason] = append(byReason[reason], explained(d.Name))
	}
	want, _, _ := strings.Cut(string(page), header)
	want += header
	for _, reason := range slices.Sorted(maps.Keys(byReason)) {
		want += fmt.Sprintf("| %s | %s |\n", strings.Join(byReason[reason], ", "), reason)
	}
	if *update {
		if err := os.WriteFile(file, []byte(want), 0o644); err != nil {
			t.Fatal(err)
		}
	} else if string(page) != want {
		t.Error("the design of node/referrals/merger is out of date: run go test ./node/domain/data/table -update")
	}
}
