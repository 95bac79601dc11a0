// Package releases gives numbers to the first four releases, whose programs report only their commit.
package releases

import "strings"

// shortestCommit is the fewest digits to which git abbreviates a commit.
const shortestCommit = 7

var numberOfCommit = map[string]string{
	"df4a71861c14912671ee8672cc1e55516a18de55": "0.1",
	"0a263ef5f60f914b43c6f2dd5f7f968e18edc726": "0.2",
	"fab82646eea2519a353ed0f538bb684ce2207678": "0.3",
	"ae1a6095818a5bc7c910bd4537119266dba52a72": "0.4",
}

// Numbered writes the version that a member reports as later programs would: "ae1a6095" becomes "0.4+ae1a6095".
// It returns any other version unchanged.
func Numbered(version string) string {
	for commit, number := range numberOfCommit {
		if len(version) >= shortestCommit && strings.HasPrefix(commit, version) {
			return number + "+" + version
		}
	}
	return version
}
