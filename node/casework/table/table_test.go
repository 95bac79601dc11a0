package table_test

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"serasi/node/casework/table"
)

var update = flag.Bool("update", false, "write the guide anew")

func TestOnlyDeclaredTablesUnderTheirOwners(t *testing.T) {
	for _, tt := range []struct {
		table table.Name
		owner string
		ok    bool
	}{
		{"loans", "", false},
		{table.Notes, "case", true},
		{table.Notes, "", false},
		{table.Visitors, "", false},
		{table.Houses, "case", false},
		{table.Drafts, "", true},
		{table.OfPartners + table.Users, "", true},
	} {
		if err := tt.table.Admits(tt.owner); (err == nil) != tt.ok {
			t.Errorf("%s under %q: %v", tt.table, tt.owner, err)
		}
	}
}

// The guide's list of what is stored is drawn from the declarations.
func TestGuideOfWhatIsStored(t *testing.T) {
	const file, mark = "../../../deploy/guide/stored.md", "## The tables\n"
	page, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	head, _, _ := strings.Cut(string(page), mark)
	var travel, nothing, staff []string
	rows := ""
	for _, d := range table.All() {
		switch {
		case d.Travels():
			travel = append(travel, string(d.Name))
		case d.Holds == table.Nothing:
			nothing = append(nothing, string(d.Name))
		case d.Holds == table.Colleagues:
			staff = append(staff, string(d.Name))
		default:
			term := "with its key"
			if d.Days > 0 {
				term = fmt.Sprint(d.Days, " d")
			}
			rows += fmt.Sprintf("| %s | %s | %s | %s | %s |\n", d.Name, d.Holds, d.Owner, term, cmp.Or(d.Stays, "it is no part of a case"))
		}
	}
	want := head + mark + "\n**The file of a case** lies under the key of the case, travels with it, and is in the person's copy: " + strings.Join(travel, ", ") +
		".\n\n**These stay at the balai.** A term runs from the end of the matter.\n\n" +
		"| table | holds | its key is of | kept | why it stays |\n|---|---|---|---|---|\n" + rows +
		"\n**About staff**: " + strings.Join(staff, ", ") + ".\n\n**Nothing of a person** but ids, codes, days and numbers: " + strings.Join(nothing, ", ") + ".\n"
	if *update {
		if err := os.WriteFile(file, []byte(want), 0o644); err != nil {
			t.Fatal(err)
		}
	} else if string(page) != want {
		t.Error("stored.md is out of date: run go test ./node/casework/table -update")
	}
}
