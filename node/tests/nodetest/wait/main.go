package wait

import (
	"flag"
	"strconv"
	"sync"
	"testing"
	"time"

	"go.uber.org/goleak"
)

// Parallel lets n tests run side by side, unless the command line names a number.
// Go's default, one for each core, is too few for tests that mostly wait.
func Parallel(n int) {
	if err := flag.Set("test.parallel", strconv.Itoa(n)); err != nil {
		panic(err)
	}
	flag.Parse()
}

// Main runs the tests of a package, for its TestMain, and panics if a goroutine
// stays. Whatever else ends with the tests goes into end, and may fail.
func Main(m *testing.M, end ...func() error) {
	Parallel(12)
	failed := m.Run() != 0
	for _, f := range end {
		if err := f(); err != nil {
			panic(err)
		}
	}
	// The last question that gossip asked ends with its time-out, which may be after
	// the last test.
	left := goleak.Find()
	for patience := Patience(20 * time.Second); left != nil && patience.Rest(0, 100*time.Millisecond); {
		left = goleak.Find()
	}
	if left != nil && !failed {
		panic(left)
	}
}

// SideBySide runs one subtest for each name, all at once. Parallel subtests would queue behind all
// other tests, and long ones would keep the package waiting at its end.
func SideBySide(t *testing.T, names []string, test func(t *testing.T, name string)) {
	var all sync.WaitGroup
	for _, name := range names {
		all.Go(func() { t.Run(name, func(t *testing.T) { test(t, name) }) })
	}
	all.Wait()
}
