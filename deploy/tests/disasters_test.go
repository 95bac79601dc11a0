package tests_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// An operator compares the screen with the guide, so a reworded message must be reworded there too.
// This finds each quotation in the source. It does not show that the named step prints it.
func TestEachDisasterHasStepsAndQuotesTheProgram(t *testing.T) {
	source := messageSource(t)
	heading := regexp.MustCompile(`(?m)^##+ `)
	quotation := regexp.MustCompile(`"([^"\n]+)"`)
	for _, page := range []string{"guide/manual/recovery.md", "guide/manual/recovery.id.md"} {
		text, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		procedures := heading.Split(string(text), -1)[1:]
		if len(procedures) == 0 {
			t.Errorf("%s has no procedures", page)
		}
		for _, procedure := range procedures {
			title, _, _ := strings.Cut(procedure, "\n")
			quotes := quotation.FindAllStringSubmatch(procedure, -1)
			if len(quotes) == 0 || !strings.Contains(procedure, "\n1. ") {
				t.Errorf("%s, %s: want numbered steps, and output in quotes", page, title)
			}
			for _, quote := range quotes {
				if !strings.Contains(source, quote[1]) {
					t.Errorf("%s, %s: the program never says %s", page, title, quote[0])
				}
			}
		}
	}
}

// These pages have the procedures for a lost password, a locked-out admin and a lost key.
func TestThePagesOnAccountsAndOfficersQuoteTheProgram(t *testing.T) {
	source := messageSource(t)
	commands := regexp.MustCompile("(?s)```.*?```")
	quotation := regexp.MustCompile(`"([^"\n]+)"`)
	for _, page := range []string{"accounts.md", "accounts.id.md", "federation.md", "federation.id.md"} {
		prose := commands.ReplaceAllString(readPage(t, "guide/manual/"+page), "")
		quotes := quotation.FindAllStringSubmatch(prose, -1)
		if len(quotes) == 0 {
			t.Errorf("%s quotes no output", page)
		}
		for _, quote := range quotes {
			if !strings.Contains(source, quote[1]) {
				t.Errorf("%s: the program never says %s", page, quote[0])
			}
		}
	}
}

// messageSource returns the source of the commands, and the catalogues of errors, findings and pages.
func messageSource(t *testing.T) string {
	t.Helper()
	var all strings.Builder
	collect := func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		isFormerWording := entry.Name() == "released.json"
		if entry.IsDir() || isFormerWording || strings.HasSuffix(path, "_test.go") {
			return nil
		}
		text, err := os.ReadFile(path)
		all.Write(text)
		return err
	}
	for _, root := range []string{"../cmd/serasi/internal", "../node/domain/say", "../node/web/i18n/catalogue"} {
		if err := filepath.WalkDir(root, collect); err != nil {
			t.Fatal(err)
		}
	}
	return all.String()
}
