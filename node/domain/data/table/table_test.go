package table_test

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain/data/table"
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
	const file, mark = "../../../../deploy/guide/reference/retention.md", "## The tables\n"
	page, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	head, _, _ := strings.Cut(string(page), mark)
	var travel, nothing, staff []string
	groups := map[string][]string{} // the tables that stay, by their other columns
	for _, d := range table.All() {
		switch {
		case d.Travels():
			travel = append(travel, explained(d.Name))
		case d.Holds == table.Nothing:
			nothing = append(nothing, explained(d.Name))
		case d.Holds == table.Colleagues:
			staff = append(staff, explained(d.Name))
		default:
			term := "no period of its own"
			if d.Days > 0 {
				term = fmt.Sprint(d.Days)
			}
			reason := cmp.Or(d.Stays, "it is not part of a case")
			columns := fmt.Sprintf("%s | %s | %s | %s", d.Holds, d.Owner, term, reason)
			groups[columns] = append(groups[columns], explained(d.Name))
		}
	}
	rows := ""
	for _, columns := range slices.Sorted(maps.Keys(groups)) {
		rows += fmt.Sprintf("| %s | %s |\n", strings.Join(groups[columns], ", "), columns)
	}
	want := head + mark + fmt.Sprintf(tablesSection, strings.Join(travel, ", "), rows, strings.Join(staff, ", "), strings.Join(nothing, ", "))
	if *update {
		if err := os.WriteFile(file, []byte(want), 0o644); err != nil {
			t.Fatal(err)
		}
	} else if string(page) != want {
		t.Error("reference/retention.md is out of date: run go test ./node/domain/data/table -update")
	}
}

const tablesSection = `
**The case file** is encrypted with the case's key. It moves with the case in a transfer, and the person can get a copy.
It consists of these database tables: %s.

**The following tables stay at the balai.** A retention period starts when the row's subject, such as a request, is closed.
A row without such a period can be read until its encryption key is destroyed. An erasure destroys the key of a case.

| tables | have data about | encryption key | retention in days | why each stays |
|---|---|---|---|---|
%s
**Tables about staff**: %s.

**Tables without names or text about a person** hold only ids, codes, dates and numbers: %s.
`

// usualTerms explain the stored names that a reader would not understand. Those names are part of the format.
var usualTerms = map[table.Name]string{
	"circle":          "relatives and contacts",
	"courier bodies":  "messages between balai",
	"decisions":       "decisions on duplicates",
	"glass":           "emergency access",
	"handles":         "ledger ids of cases",
	"heard inquiries": "requests for a place from other balai",
	"holders":         "recipients of a case's data",
	"holds":           "holds on erasure",
	"inquiries":       "requests for a place",
	"late words":      "notes that follow a handoff",
	"limits":          "restrictions",
	"nominees":        "nominations for benefits",
	"outsides":        "referrals to partners",
	"parcels":         "messages about a handoff",
	"prepared":        "referrals that await approval",
	"replays":         "answers kept for repeated API calls",
	"requests":        "data subject requests",
	"seconds":         "confirmations by a second person",
	"stubs":           "where a case was handed over to",
	"wish words":      "text of forwarded data subject requests",
	"wishes":          "forwarded data subject requests",
}

func explained(name table.Name) string {
	if term, found := usualTerms[name]; found {
		return fmt.Sprintf("%s (`%s`)", term, name)
	}
	return string(name)
}
