package tests_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// An operator compares the screen with the guide, so a reworded message must be reworded there too.
// This finds each quotation in the source. It does not show that the named step prints it.
func TestEachDisasterHasStepsAndQuotesTheProgram(t *testing.T) {
	source := messageSource(t)
	quotation := regexp.MustCompile(`"([^"\n]+)"`)
	for page, procedures := range disasterProcedures(t) {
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

// disastersOnOtherPages are the titles of the procedures that stand among everyday tasks, outside the page on recovery.
var disastersOnOtherPages = map[string][]string{
	"accounts.md": {
		"Somebody forgot a password, or leaves",
		"The only IT admin is locked out",
		"An IT admin leaves",
		"The only head is locked out or gone",
	},
	"accounts.id.md": {
		"Seseorang lupa sandi, atau petugas keluar",
		"Satu-satunya admin IT tidak dapat masuk",
		"Admin IT berhenti",
		"Satu-satunya kepala balai tidak dapat masuk atau sudah tiada",
	},
	"federation.md":    {"A balai is gone for ever", "A federation officer or their key is lost"},
	"federation.id.md": {"Sebuah balai hilang untuk selamanya", "Admin pusat atau kuncinya hilang"},
}

// disasterProcedures returns, for each page of the manual, its sections about a disaster. Each begins with its title.
func disasterProcedures(t *testing.T) map[string][]string {
	t.Helper()
	heading := regexp.MustCompile(`(?m)^##+ `)
	sectionsOf := func(page string) []string { return heading.Split(readPage(t, "guide/manual/"+page), -1)[1:] }
	procedures := map[string][]string{}
	for _, page := range []string{"recovery.md", "recovery.id.md", "../reference/rare-recovery.md", "../reference/rare-recovery.id.md"} {
		procedures[page] = sectionsOf(page)
	}
	for page, titles := range disastersOnOtherPages {
		sections := sectionsOf(page)
		for _, title := range titles {
			i := slices.IndexFunc(sections, func(section string) bool { return strings.HasPrefix(section, title+"\n") })
			if i < 0 {
				t.Errorf("%s has no procedure %q", page, title)
				continue
			}
			procedures[page] = append(procedures[page], sections[i])
		}
	}
	return procedures
}

// These pages may also quote the program outside their procedures for a disaster.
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
