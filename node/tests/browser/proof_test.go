package browser_test

import (
	"os"
	"testing"
)

// proof is whether this runs under make proof, which tries all that there is: each
// page in both languages, in all themes and at both widths, and each story with
// script and without. Else each is tried once, in one of these ways.
var proof = os.Getenv("PROOF") != ""

// onlyFor skips one of two ways, unless this is a proof or it is the chosen one.
func onlyFor(t *testing.T, chosen bool) {
	t.Helper()
	if !proof && !chosen {
		t.Skip("tried the other way; make proof tries both")
	}
}

// inTwoWays tells a story with script and without it, which bears that name. If it is
// told once only, script says how.
func inTwoWays(t *testing.T, without string, script bool, tell func(t *testing.T, script bool)) {
	t.Helper()
	t.Parallel()
	t.Run("with script", func(t *testing.T) { onlyFor(t, script); tell(t, true) })
	t.Run(without, func(t *testing.T) { onlyFor(t, !script); tell(t, false) })
}
