package i18n_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"serasi/testdata/sourcefiles"
)

// trailWords are where the features say what somebody did to a case, and to what part.
var trailWords = map[string]*regexp.Regexp{
	"act.":     regexp.MustCompile(`\bAction = "([a-z ]+)"`),
	"actwhat.": regexp.MustCompile(`\b(?:of|Part)[A-Z]\w* += "([a-z ]+)"|\bwhat: +"([a-z ]+)"|\bDid\([^,()]+, "([a-z ]+)"\)|\b(?:onCase|(?:Read|Write)(?:Case|Via))\(ctx, by, [\w.]+, "([a-z ]+)"`),
}

// The parts of a packet, the next steps of a journey and the steps of a restore are declared alike, but never enter the trail.
var outsideTheTrail = []string{"packet/name.go", "journey/next.go", "restoreplan/plan.go"}

// TestTheTrailIsInWords finds what the audit trail of a case may hold and a page
// could only show as a code. A part may go by its first word.
func TestTheTrailIsInWords(t *testing.T) {
	id, _ := catalogue(t, "id")
	found := 0
	for _, file := range sourcefiles.WithoutTests(t, "../../**/*.go") {
		if slices.ContainsFunc(outsideTheTrail, func(name string) bool { return strings.HasSuffix(file, name) }) {
			continue
		}
		src, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for prefix, say := range trailWords {
			for _, m := range say.FindAllStringSubmatch(string(src), -1) {
				found++
				word := strings.Join(m[1:], "")
				kind, _, _ := strings.Cut(word, " ")
				if id[prefix+word] == nil && id[prefix+kind] == nil {
					t.Errorf("%s: the trail says %q, which is no word of a page", file, word)
				}
			}
		}
	}
	if found < 60 {
		t.Errorf("found only %d words", found)
	}
}
