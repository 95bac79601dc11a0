package words_test

import (
	"os"
	"regexp"
	"testing"
)

// Caseworkers know no node and no ledger, and urgency has one name.
func TestCaseworkersReadNoJargon(t *testing.T) {
	jargon := regexp.MustCompile(`(?i).*(simpul\b|buku besar|kemendesakan|kegentingan).*`)
	for _, part := range []string{
		"care", "case", "casefile", "consent", "counter", "custody", "fail", "find", "forms", "handoff", "help", "intake",
		"letter", "office", "today", "ui", "waits",
	} {
		text, err := os.ReadFile("catalogue/" + part + ".id.json")
		if err != nil {
			t.Fatal(err)
		}
		for _, line := range jargon.FindAll(text, -1) {
			t.Errorf("%s: %s", part, line)
		}
	}
}
