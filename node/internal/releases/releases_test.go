package releases_test

import (
	"os"
	"regexp"
	"testing"

	"serasi/node/internal/releases"
)

func TestEarlyReleasesHaveTheNumbersOfTheGuide(t *testing.T) {
	page, err := os.ReadFile("../../../deploy/guide/reference/formats.md")
	rows := regexp.MustCompile("(?m)^\\| (0\\.[1-4]) \\| `(\\w+)`").FindAllStringSubmatch(string(page), -1)
	if err != nil || len(rows) != 4 {
		t.Fatalf("the guide lists %d early releases: %v", len(rows), err)
	}
	for _, row := range rows {
		for _, commit := range []string{row[2], row[2][:7]} {
			if got, want := releases.Numbered(commit), row[1]+"+"+commit; got != want {
				t.Errorf("got %s, want %s", got, want)
			}
		}
	}
}

func TestOtherVersionsStay(t *testing.T) {
	for _, version := range []string{"", "0", "dev", "0.5+1a2b3c4d", "0.4+ae1a6095", "ae1a6095-dirty"} {
		if got := releases.Numbered(version); got != version {
			t.Errorf("%q became %q", version, got)
		}
	}
}
