// Package long lets a test say that it takes too long for `go test ./...` and `make test`.
//
//	func TestEveryPage(t *testing.T) {
//		long.Test(t)
//
// LONG=1 runs the long tests too, as `make gate` does. PROOF=1 also runs the longest ones, as `make proof` does.
// A test of either kind runs without these if -run names it in full, and never runs with -short.
package long

import (
	"flag"
	"os"
	"path"
	"regexp"
	"testing"
)

// Enabled reports whether the long tests run. A test can ask it to choose between a sample and all its cases.
func Enabled() bool { return os.Getenv("LONG") != "" || isProof() }

func isProof() bool { return os.Getenv("PROOF") != "" }

// Test marks a test or subtest as long. Call it first, before any setup.
func Test(t testing.TB) {
	t.Helper()
	skipUnless(t, Enabled(), "a long test: LONG=1 runs it")
}

// ProofOnly marks a test or subtest that is too long even for CI, and runs before a release.
func ProofOnly(t testing.TB) {
	t.Helper()
	skipUnless(t, isProof(), "a very long test: PROOF=1 runs it")
}

// SkipWithRace skips a test that the race detector would make too slow.
func SkipWithRace(t testing.TB) {
	t.Helper()
	if raceDetector && !isNamed(t) {
		t.Skip("too long with the race detector")
	}
}

func skipUnless(t testing.TB, enabled bool, reason string) {
	t.Helper()
	wanted := enabled || isNamed(t)
	if !wanted || testing.Short() {
		t.Skip(reason) // .ci/test-summary.awk counts the reasons
	}
}

// isNamed reports whether -run has the whole name of the test, or of a subtest its last part.
func isNamed(t testing.TB) bool {
	whole := regexp.MustCompile(`(^|[^\w-])` + regexp.QuoteMeta(path.Base(t.Name())) + `($|[^\w-])`)
	return whole.MatchString(flag.Lookup("test.run").Value.String())
}
