package tests_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"serasi/testdata/sourcefiles"
)

var (
	markdownLink    = regexp.MustCompile(`\]\(([\w./-]*)(?:#([^)]+))?\)`)
	markdownHeading = regexp.MustCompile(`(?m)^#+ (.+)$`)
	notInAnchor     = regexp.MustCompile(`[^\pL\pN_ -]`)
)

// anchorOf returns the fragment under which GitHub shows a heading.
func anchorOf(heading string) string {
	return strings.ReplaceAll(notInAnchor.ReplaceAllString(strings.ToLower(heading), ""), " ", "-")
}

func hasAnchor(page, anchor string) bool {
	for _, heading := range markdownHeading.FindAllStringSubmatch(page, -1) {
		if anchorOf(heading[1]) == anchor {
			return true
		}
	}
	return false
}

func readPage(t *testing.T, path string) string {
	t.Helper()
	return string(read(t, path))
}

func manualPages(t *testing.T) []string {
	t.Helper()
	return sourcefiles.Matching(t, "../*.md", "*.md", "guide/**/*.md",
		"../{federation,replication,node}/**/DESIGN.md", "../node/README.md", "../node/*/README.md")
}

func TestEveryLinkOfTheManualLeadsToItsHeading(t *testing.T) {
	for _, page := range manualPages(t) {
		for _, link := range markdownLink.FindAllStringSubmatch(readPage(t, page), -1) {
			target := page
			if link[1] != "" {
				target = filepath.Join(filepath.Dir(page), link[1])
			}
			if _, err := os.Stat(target); err != nil {
				t.Errorf("%s: %v", page, err)
			} else if link[2] != "" && !hasAnchor(readPage(t, target), link[2]) {
				t.Errorf("%s: %s has no heading #%s", page, target, link[2])
			}
		}
	}
}

// Released units and manual pages name guide.md and panduan.md. Released alert rules name these procedures in them.
func TestAddressesThatReleasesPrintLeadToTheirPages(t *testing.T) {
	packed := filepath.Join(t.TempDir(), "guide")
	tool(t, "..", "sh", "deploy/debian/guide", packed)
	checkLinks(t, packed)
	for address, procedures := range map[string][]string{
		"guide.md":   {"A broken disk", "A majority is lost", "Histories differ", "Upgrading"},
		"panduan.md": {"Disk rusak", "Mayoritas hilang", "Sejarah berbeda", "Memperbarui"},
	} {
		page := readPage(t, filepath.Join(packed, address))
		if !strings.Contains(page, "](manual/setup.") {
			t.Errorf("%s does not lead to the setup", address)
		}
		for _, title := range procedures {
			link := regexp.MustCompile(`\[` + title + `\]\(([^#)]+)`).FindStringSubmatch(page)
			if link == nil || !hasAnchor(readPage(t, filepath.Join(packed, link[1])), anchorOf(title)) {
				t.Errorf("%s does not lead to %q", address, title)
			}
		}
	}
	// The OpenAPI document of 1.0 names this page.
	if !strings.Contains(readPage(t, "guide/integration/offline-notes.md"), "serasi visit 1") {
		t.Error("integration/offline-notes.md lacks the format of offline notes")
	}
}

func TestThePilotPageNamesButtonsThatExist(t *testing.T) {
	for page, language := range map[string]string{"guide/manual/pilot.md": "en", "guide/manual/pilot.id.md": "id"} {
		files := sourcefiles.Matching(t, "../node/web/i18n/catalogue/*."+language+".json")
		var catalogue strings.Builder
		for _, file := range files {
			catalogue.Write(read(t, file))
		}
		labels := regexp.MustCompile(`\*\*(\w[\w ]*)\*\*`).FindAllStringSubmatch(readPage(t, page), -1)
		if len(labels) == 0 {
			t.Errorf("%s names no button", page)
		}
		for _, label := range labels {
			if !strings.Contains(catalogue.String(), `: "`+label[1]+`"`) {
				t.Errorf("%s names %q, which no page shows", page, label[1])
			}
		}
	}
}

func TestTheIndexListsEveryPage(t *testing.T) {
	pages := sourcefiles.Matching(t, "guide/*/*.md")
	for _, page := range pages {
		index := "guide/README.md"
		if subject, isIndonesian := strings.CutSuffix(page, ".id.md"); isIndonesian {
			index = "guide/README.id.md"
			if !strings.Contains(readPage(t, subject+".md"), "("+filepath.Base(page)+")") {
				t.Errorf("the English page does not link to %s", page)
			}
		}
		if !strings.Contains(readPage(t, index), "("+strings.TrimPrefix(page, "guide/")+")") {
			t.Errorf("%s does not list %s", index, page)
		}
	}
}
