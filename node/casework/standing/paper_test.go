package standing_test

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// printsForMany are the templates that print several people, each with a file that asks OwnSheet for them.
var printsForMany = map[string]string{
	"batches/batch":      "internal/batch/receipt.go",
	"houses/paper":       "internal/shift/house.go",
	"letters/proposals":  "programme/propose.go",
	"referrals/handoffs": "handoff/view.go",
}

// otherPrints are about one person, or name nobody.
var otherPrints = strings.Fields(`
	casecare/travelsheet centres/services country/country custodies/custodies formeditor/pages frontdesk/counterticket
	help/handbook internal/requestparts/requests letters/letterpage link onward/onward partners/agent privacy/caseaccess
	referrals/driver reports/corrections reports/reportmonth`)

func TestEveryPrintForManyAsksForOwnSheets(t *testing.T) {
	const web = "../../web/"
	holds := func(path, text string) bool {
		src, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		return bytes.Contains(src, []byte(text))
	}
	var prints []string
	for _, pattern := range []string{"*.templ", "*/*.templ", "*/*/*.templ"} {
		paths, err := filepath.Glob(web + pattern)
		if err != nil {
			t.Fatal(err)
		}
		prints = append(prints, slices.DeleteFunc(paths, func(path string) bool { return !holds(path, "@ui.PrintButton(") })...)
	}
	if listed := len(printsForMany) + len(otherPrints); len(prints) != listed {
		t.Errorf("%d templates print, and %d are listed", len(prints), listed)
	}
	for _, path := range prints {
		name := strings.TrimSuffix(strings.TrimPrefix(filepath.ToSlash(path), web), ".templ")
		asker, forMany := printsForMany[name]
		if forMany && !holds("../../"+asker, "standing.OwnSheet(") {
			t.Errorf("%s prints several people, and %s does not ask standing.OwnSheet", name, asker)
		}
		if !forMany && !slices.Contains(otherPrints, name) {
			t.Errorf("%s prints: list it in printsForMany or otherPrints", name)
		}
	}
}
