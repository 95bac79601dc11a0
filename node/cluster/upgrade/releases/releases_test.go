package releases_test

import (
	"os"
	"regexp"
	"strconv"
	"testing"

	"serasi/node/cluster/upgrade/releases"
)

func TestEarlyReleasesHaveTheNumbersOfTheGuide(t *testing.T) {
	page, err := os.ReadFile("../../../../deploy/guide/reference/formats.md")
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

// A release that enters the guide's table must be recognised too.
func TestEachReleaseFollowsTheVersionsOfTheGuide(t *testing.T) {
	page, err := os.ReadFile("../../../../deploy/guide/reference/formats.md")
	rows := regexp.MustCompile("(?m)^\\| (\\d+\\.\\d+) \\| `(\\w+)` \\| [^|]+ \\| 1 \\w+ (\\d+) ").FindAllStringSubmatch(string(page), -1)
	if err != nil || len(rows) < 11 {
		t.Fatalf("the guide lists %d releases: %v", len(rows), err)
	}
	for _, row := range rows {
		number, commit := row[1], row[2]
		highest, _ := strconv.Atoi(row[3])
		for _, version := range []string{commit, commit[:7], number + "+" + commit, number + ".0", "v" + number + ".0"} {
			if releases.Judge(version, highest) != releases.Follows || releases.Judge(version, highest+1) != releases.TooOld {
				t.Errorf("%s is not taken to know the ledger up to version %d", version, highest)
			}
		}
	}
}

func TestOtherBuildsAreJudgedOnlyAsFarAsTheirNumberTells(t *testing.T) {
	for _, tt := range []struct {
		version string
		ledger  int
		want    releases.Verdict
	}{
		{"0.5+dev", 5, releases.TooOld},
		{"0.5+1a2b3c4d", 4, releases.Follows},
		{"0.6+1a2b3c4d", 4, releases.Follows},
		{"0.6+1a2b3c4d", 5, releases.Unknown},
		{"0.6+48a2f042-dirty", 5, releases.Unknown},
		{"0.7+dev", 5, releases.Follows},
		{"1.0+dev", 5, releases.Follows},
		{"1.0+1a2b3c4d", 5, releases.Follows},
		{"1.0+1a2b3c4d", 6, releases.TooOld},
		{"1.1+1a2b3c4d", 5, releases.Follows},
		{"1.1+1a2b3c4d", 6, releases.TooOld},
		{"1.2+1a2b3c4d", 5, releases.Follows},
		{"1.2+1a2b3c4d", 6, releases.Unknown},
		{"1.0.0", 5, releases.Follows},
		{"1.0.0", 99, releases.TooOld},
		{"2.0.0", 99, releases.Unknown},
		{"", 3, releases.Unknown},
		{"dev", 3, releases.Unknown},
		{"1a2b3c4d", 5, releases.Unknown},
		{"ae1a6095-dirty", 5, releases.Unknown},
		{"0.5+\x1b[2J", 5, releases.Unknown},
	} {
		if got := releases.Judge(tt.version, tt.ledger); got != tt.want {
			t.Errorf("%q and ledger version %d: verdict %d, want %d", tt.version, tt.ledger, got, tt.want)
		}
	}
}
