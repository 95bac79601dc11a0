package architecture_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// Ways of asking for a consent that go around consentparts.Ask, or answer for the person.
var otherWaysToAsk = map[string]*regexp.Regexp{
	"draws a field of a consent":      regexp.MustCompile(`ui\.\w+\((\w+, )?[^,()]*"(\w+\.)?(givenBy|agrees|agreedBy|agreesHow|agreedHow)"`),
	"lists givers or ways of its own": regexp.MustCompile(`\b(ConsentGivers|NewsGivers|ConsentWays|AnswerWays|AllWays)\b`),
	"draws the frame of a consent":    regexp.MustCompile(`ui\.Consent\(`),
	"words the question itself":       regexp.MustCompile(`(consentparts\.|[^.\w])Question\{|"consent\.(question|givenby|answer)\b`),
	"chooses an answer":               regexp.MustCompile(`\.Set\("(\w+\.)?(givenBy|agrees|agreedBy|agreesHow|agreedHow|how)", "\w`),
}

func TestOnePartTakesConsent(t *testing.T) {
	t.Parallel()
	asking := 0
	err := filepath.WalkDir(filepath.Join(top, "node", "web"), func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		name := d.Name()
		source := strings.HasSuffix(name, ".go") || strings.HasSuffix(name, ".templ")
		if !source || strings.HasSuffix(name, "_test.go") || strings.HasSuffix(name, "_templ.go") || strings.HasPrefix(name, "consentask.") {
			return nil
		}
		text, err := os.ReadFile(path)
		asking += strings.Count(string(text), "@consentparts.Ask(")
		for what, pattern := range otherWaysToAsk {
			if found := pattern.Find(text); found != nil {
				t.Errorf("%s %s (%s); draw consentparts.Ask instead", path, what, found)
			}
		}
		return err
	})
	if err != nil || asking == 0 {
		t.Fatalf("%d pages ask for consent: %v", asking, err)
	}
}
