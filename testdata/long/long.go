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
	"sync"
	"testing"
)

// The scripts in .ci look for these words: they count such tests, and run them again in the gate.
const needsLong = "a long test: LONG=1 runs it"

var sampled sync.Map // the tests that have logged needsLong

// Enabled reports whether a test should try all its cases, and not only a sample.
func Enabled(t testing.TB) bool {
	if isLong() {
		return true
	}
	if _, hasLogged := sampled.LoadOrStore(t, true); !hasLogged {
		t.Log(needsLong, "with all its cases")
	}
	return false
}

func isLong() bool { return os.Getenv("LONG") != "" || isProof() }

func isProof() bool { return os.Getenv("PROOF") != "" }

// Test marks a test or subtest as long. Call it first, before any setup.
func Test(t testing.TB) {
	t.Helper()
	skipUnless(t, isLong(), needsLong)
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
		t.Skip(reason)
	}
}

// isNamed reports whether -run has the whole name of the test, or of a subtest its last part.
func isNamed(t testing.TB) bool {
	whole := regexp.MustCompile(`(^|[^\w-])` + regexp.QuoteMeta(path.Base(t.Name())) + `($|[^\w-])`)
	return whole.MatchString(flag.Lookup("test.run").Value.String())
}
