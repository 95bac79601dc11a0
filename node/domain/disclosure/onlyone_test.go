package disclosure_test

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// ownAnswers are the ways in which features once decided for themselves how a person stands, each with
// the files that may still do it.
var ownAnswers = []struct {
	pattern  *regexp.Regexp
	example  string
	instead  string
	exempted []string
}{
	{
		regexp.MustCompile(`(len\(|range |ContainsFunc\(|Concat\()\*?[\w.]+\.(Confidentiality|Cleared|Assessed)\b`),
		"len(c.Confidentiality) > 0", "disclosure.Secret, or NeedsGrant and OpensTo of the case",
		[]string{
			"domain/intake.go", "web/cases/casefileui/duty.go", "web/cases/privacyui/caseaccess.templ", "cases/caseload/following.go", // they edit the groups
			"cases/caseload/sharedpersons.go", // a migration
			// Forms, and what partners and visitors say before there is a case.
			"domain/forms/form.go", "office/frontdesk/arrive.go", "referrals/partnerintake/partnerservice.go",
			"referrals/partnerintake/staffservice.go", "referrals/partnerintake/tasks.go",
			"referrals/partnerintake/retention.go", "api/fhir/confidentiality.go", "office/inbox/sources.go", "web/referrals/partnerui/inbound.go",
			"web/referrals/partnerui/inbound.templ",
		},
	},
	{
		regexp.MustCompile(`\.Undecided\(\)|ConfidentialityOf\(|AssessedGroups\(`),
		"len(c.Undecided()) > 0", "disclosure.Secret or disclosure.Of",
		[]string{
			// The head's decision about the groups: its task, its form and its check.
			"domain/doubts.go", "domain/intake.go", "domain/forms/confidentiality.go", "cases/caseload/edit.go", "cases/caseload/read.go",
			"office/tasklist/ofcase.go", "office/tasklist/read.go", "office/tasklist/shown.go", "web/cases/casefileui/duty.go", "web/cases/privacyui/caseaccess.templ",
			"domain/episodes.go", "cases/caseload/sharedpersons.go", // whose claims a case shows
			"domain/referral/handoff.go", // the offer of an older release names no groups
		},
	},
	{
		regexp.MustCompile(`Limit(Source)?sTable\.|\(tx, table\.Limits`),
		"privacy.LimitsTable.Get(tx, id, id, &r)", "disclosure.Of or disclosure.AuthorizeDisclosure",
		// They set, lift, repeat and move restrictions.
		[]string{
			"cases/privacy/privacy.go", "cases/privacy/revocations.go", "cases/caseload/succession.go",
			"referrals/handoff/internal/packet/changes/restriction.go",
		},
	},
}

// isOffTopic spares the patterns most lines.
func isOffTopic(line []byte) bool {
	words := []string{"Confidentiality", "Cleared", "Assessed", "Undecided", "Limit"}
	return !slices.ContainsFunc(words, func(word string) bool { return bytes.Contains(line, []byte(word)) })
}

func TestThereIsOneDefinitionOfSecret(t *testing.T) {
	source, notOwn := regexp.MustCompile(`\.(go|templ)$`), regexp.MustCompile(`_(test|templ|gen)\.go$`)
	used := map[string]bool{}
	err := filepath.WalkDir("../..", func(path string, _ fs.DirEntry, err error) error {
		name := strings.TrimPrefix(filepath.ToSlash(path), "../../")
		isSource := source.MatchString(name) && !notOwn.MatchString(name)
		if err != nil || !isSource || strings.HasPrefix(name, "domain/disclosure/") || name == "domain/confidentiality.go" {
			return err
		}
		src, err := os.ReadFile(path)
		src = bytes.Join(slices.DeleteFunc(bytes.SplitAfter(src, []byte("\n")), isOffTopic), nil)
		for _, own := range ownAnswers {
			if found := own.pattern.Find(src); found != nil && !slices.Contains(own.exempted, name) {
				t.Errorf("%s decides by itself how a person stands (%s): use %s", name, found, own.instead)
			} else if found != nil {
				used[own.example+name] = true
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, own := range ownAnswers {
		if !own.pattern.MatchString(own.example) {
			t.Errorf("%s is not noticed", own.example)
		}
		for _, name := range own.exempted {
			if !used[own.example+name] {
				t.Errorf("%s needs its exemption from %q no more", name, own.example)
			}
		}
	}
}
