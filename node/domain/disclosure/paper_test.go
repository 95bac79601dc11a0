package disclosure_test

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"serasi/testdata/sourcefiles"
)

// printsForMany are the templates that print several people, each with a file that asks OwnSheet for them.
var printsForMany = map[string]string{
	"office/batchui/batch":         "office/batch/receipt.go",
	"care/shiftui/paper":           "care/shift/dormitory.go",
	"cases/letterui/proposals":     "referrals/programme/propose.go",
	"referrals/handoffui/handoffs": "referrals/handoff/view.go",
}

// otherPrints are about one person, or name nobody.
var otherPrints = strings.Fields(`
	care/careui/travelsheet referrals/directoryui/services office/nationalui/country referrals/custodyui/custodies office/formeditui/pages office/frontdeskui/counterticket
	handbook/helpui/handbook parts/requestparts/requests cases/letterui/letterpage link cases/datarightsui/onward referrals/partnerui/agent cases/privacyui/caseaccess
	referrals/handoffui/driver office/reportui/corrections office/reportui/reportmonth`)

func TestEveryPrintForManyAsksForOwnSheets(t *testing.T) {
	const web = "../../web/"
	holds := func(path, text string) bool {
		src, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		return bytes.Contains(src, []byte(text))
	}
	prints := slices.DeleteFunc(sourcefiles.Matching(t, web+"**/*.templ"), func(path string) bool { return !holds(path, "@ui.PrintButton(") })
	if listed := len(printsForMany) + len(otherPrints); len(prints) != listed {
		t.Errorf("%d templates print, and %d are listed", len(prints), listed)
	}
	for _, path := range prints {
		name := strings.TrimSuffix(strings.TrimPrefix(filepath.ToSlash(path), web), ".templ")
		asker, forMany := printsForMany[name]
		if forMany && !holds("../../"+asker, "disclosure.OwnSheet(") {
			t.Errorf("%s prints several people, and %s does not ask disclosure.OwnSheet", name, asker)
		}
		if !forMany && !slices.Contains(otherPrints, name) {
			t.Errorf("%s prints: list it in printsForMany or otherPrints", name)
		}
	}
}
