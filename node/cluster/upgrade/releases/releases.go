// Package releases recognises a release by the version that its program reports, and knows its ledger versions.
package releases

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// FirstToReadDemands is the first release that can use an invitation which demands a ledger version.
const FirstToReadDemands = "0.7"

// shortestCommit is the fewest digits to which git abbreviates a commit.
const shortestCommit = 7

// A number is that of a release, such as 1.0.
type number struct{ major, minor int }

func (n number) String() string { return strconv.Itoa(n.major) + "." + strconv.Itoa(n.minor) }

func (n number) compare(other number) int {
	return cmp.Or(cmp.Compare(n.major, other.major), cmp.Compare(n.minor, other.minor))
}

type release struct {
	number number
	commit string
	ledger int // the highest version that it knows
}

// released has the oldest release first.
var released = []release{
	{number{0, 1}, "df4a71861c14912671ee8672cc1e55516a18de55", 2},
	{number{0, 2}, "0a263ef5f60f914b43c6f2dd5f7f968e18edc726", 2},
	{number{0, 3}, "fab82646eea2519a353ed0f538bb684ce2207678", 3},
	{number{0, 4}, "ae1a6095818a5bc7c910bd4537119266dba52a72", 4},
	{number{0, 5}, "14743aeb716c559f212a998bb6b7edff463cac51", 4},
	{number{0, 6}, "48a2f04258c732ef68d18c7b83f304ea8e5e1de8", 5},
	{number{0, 7}, "3dfa367fb01e99dc9665fec957a0dd1cba9bad4e", 5},
	{number{0, 8}, "1e063b2ced93a78cb21ce9469dc8e38c582ae919", 5},
	{number{0, 9}, "b30fa25fbc68477827e653ac916dea4ce22d2578", 5},
	{number{1, 0}, "f20f21b7a6299bf3617939290aa2e71cd6412814", 5},
	{number{1, 1}, "4f8dfec43377e3335230b0917e17af8ebd86c962", 5},
}

func (r release) hasCommit(digits string) bool {
	return len(digits) >= shortestCommit && strings.HasPrefix(r.commit, digits)
}

// Numbered writes the version that a member reports as later programs would: "ae1a6095" becomes "0.4+ae1a6095".
// The first four releases report only their commit. It returns any other version unchanged.
func Numbered(version string) string {
	for _, r := range released {
		if r.hasCommit(version) {
			return r.number.String() + "+" + version
		}
	}
	return version
}

// FirstToFollow is the number of the first release that knows a ledger version, or empty if none is released yet.
func FirstToFollow(ledger int) string {
	if i := slices.IndexFunc(released, func(r release) bool { return r.ledger >= ledger }); i >= 0 {
		return released[i].number.String()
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

// parse splits a reported version into its number and its build, which is empty for a tag.
func parse(version string) (reported number, build string, isNumbered bool) {
	part := versionForm.FindStringSubmatch(Numbered(version))
	if part == nil {
		return number{}, "", false
	}
	major, _ := strconv.Atoi(part[1]) // the form allows only digits
	minor, _ := strconv.Atoi(part[2])
	return number{major, minor}, part[3], true
}

// Judge says whether the program that reports a version can follow a ledger version.
//
// A development build has the number of the release that it will become. It knows all that the release before
// it knew, and nothing that its own release lacks. Whether it knows the versions between those is Unknown.
func Judge(version string, ledger int) Verdict {
	reported, build, isNumbered := parse(version)
	if !isNumbered {
		return Unknown
	}
	for _, r := range released {
		isLater := reported.compare(r.number) > 0
		isThis := reported == r.number && (build == "" || r.hasCommit(build))
		switch {
		case r.ledger >= ledger && (isLater || isThis):
			return Follows
		case r.ledger < ledger && !isLater:
			return TooOld
		}
	}
	return Unknown
}
