// Package releases recognises a release by the version that its program reports, and knows its ledger versions.
package releases

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// FirstToReadDemands is the first release that can use an invitation which demands a ledger version.
const FirstToReadDemands = "0.7"

// shortestCommit is the fewest digits to which git abbreviates a commit.
const shortestCommit = 7

type release struct {
	minor  int // of the number 0.minor
	commit string
	ledger int // the highest version that it knows
}

// released has the oldest release first.
var released = []release{
	{1, "df4a71861c14912671ee8672cc1e55516a18de55", 2},
	{2, "0a263ef5f60f914b43c6f2dd5f7f968e18edc726", 2},
	{3, "fab82646eea2519a353ed0f538bb684ce2207678", 3},
	{4, "ae1a6095818a5bc7c910bd4537119266dba52a72", 4},
	{5, "14743aeb716c559f212a998bb6b7edff463cac51", 4},
	{6, "48a2f04258c732ef68d18c7b83f304ea8e5e1de8", 5},
	{7, "3dfa367fb01e99dc9665fec957a0dd1cba9bad4e", 5},
	{8, "1e063b2ced93a78cb21ce9469dc8e38c582ae919", 5},
	{9, "b30fa25fbc68477827e653ac916dea4ce22d2578", 5},
}

func (r release) number() string { return "0." + strconv.Itoa(r.minor) }

func (r release) hasCommit(digits string) bool {
	return len(digits) >= shortestCommit && strings.HasPrefix(r.commit, digits)
}

// Numbered writes the version that a member reports as later programs would: "ae1a6095" becomes "0.4+ae1a6095".
// The first four releases report only their commit. It returns any other version unchanged.
func Numbered(version string) string {
	for _, r := range released {
		if r.hasCommit(version) {
			return r.number() + "+" + version
		}
	}
	return version
}

// FirstToFollow is the number of the first release that knows a ledger version, or empty if none is released yet.
func FirstToFollow(ledger int) string {
	if i := slices.IndexFunc(released, func(r release) bool { return r.ledger >= ledger }); i >= 0 {
		return released[i].number()
	}
	return ""
}

// A Verdict says whether a program can follow a ledger version.
type Verdict int

// The verdicts.
const (
	Unknown Verdict = iota
	Follows
	TooOld
)

// versionForm matches a tag such as "v0.6.0", and a build such as "0.6+48a2f042" or "0.6+dev".
var versionForm = regexp.MustCompile(`^v?(\d{1,4})\.(\d{1,4})(?:\.\d{1,4}|\+([0-9a-z-]{1,50}))$`)

// Judge says whether the program that reports a version can follow a ledger version.
//
// A development build has the number of the release that it will become. It knows all that the release before
// it knew, and nothing that its own release lacks. Whether it knows the versions between those is Unknown.
func Judge(version string, ledger int) Verdict {
	part := versionForm.FindStringSubmatch(Numbered(version))
	if part == nil {
		return Unknown
	}
	major, _ := strconv.Atoi(part[1]) // the form allows only digits
	minor, _ := strconv.Atoi(part[2])
	build := part[3]
	for _, r := range released {
		isLater := major > 0 || minor > r.minor
		isThis := minor == r.minor && (build == "" || r.hasCommit(build))
		switch {
		case r.ledger >= ledger && (isLater || isThis):
			return Follows
		case r.ledger < ledger && !isLater:
			return TooOld
		}
	}
	return Unknown
}
