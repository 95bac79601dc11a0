package nodetest

import (
	"errors"
	"fmt"
	"os"
	"runtime"
	"sync"
	"testing"

	"serasi/node/tests/nodetest/wait"
)

// shared is the one federation of this program for tests that harm nobody.
var shared struct {
	sync.Mutex
	*Cluster
	failed bool
}

// Shared returns a federation of SRK, MGL, GWA, BTR and BKS that the test has in
// common with all others that call Shared; the first of them founds it. A test
// opens cases and accounts of its own there, and finds those of others. Whoever
// needs an empty balai, or stops nodes, cuts lines, moves clocks or changes
// members, needs a federation of its own: Start.
//
// The program's TestMain calls EndShared.
func Shared(t testing.TB) *Cluster {
	t.Helper()
	if wait.Virtual() { // nothing can be shared between two clocks
		return Start(t, nil, "SRK", "MGL", "GWA", "BTR", "BKS")
	}
	shared.Lock()
	defer shared.Unlock()
	if shared.failed {
		t.Fatal("the shared federation was not founded: see the first test that wanted it")
	}
	if shared.Cluster == nil {
		shared.failed = true // until founding has succeeded
		dir, err := os.MkdirTemp(os.Getenv("GOTMPDIR"), "serasi-shared-")
		if err != nil {
			t.Fatal(err)
		}
		c := &Cluster{T: t, clusterState: &clusterState{dir: dir}}
		defer func() {
			if shared.failed {
				c.stop()
				_ = os.RemoveAll(dir)
			}
		}()
		c.begin([]string{"SRK", "MGL", "GWA", "BTR", "BKS"})
		c.unharmed, shared.Cluster, shared.failed = true, c, false
	}
	return shared.seenBy(t)
}

// EndShared checks the promises for all that was done on the shared federation,
// and stops it. The error says which were broken; it is nil if no test used it.
func EndShared() error {
	shared.Lock()
	defer shared.Unlock()
	if shared.Cluster == nil {
		return nil
	}
	shared.unharmed = false
	last := &listener{}
	c := shared.seenBy(last)
	var wg sync.WaitGroup
	wg.Go(c.Check)
	wg.Wait()
	c.stop()
	shared.Cluster = nil
	return errors.Join(append(last.faults, os.RemoveAll(c.dir))...)
}

// seenBy returns the same federation, reporting its failures to another test.
func (c *Cluster) seenBy(t testing.TB) *Cluster {
	view := &Cluster{T: t, clusterState: c.clusterState}
	for _, b := range c.Balai {
		view.Balai = append(view.Balai, &Balai{c: view, balaiState: b.balaiState})
	}
	return view
}

// harms ends a test that is about to do something to a federation that is not its
// own.
func (c *Cluster) harms(what string) {
	if c.unharmed {
		c.T.Helper()
		c.T.Fatalf("a test cannot %s on the shared federation: use Start", what)
	}
}

// A listener collects failures where no test is running to take them.
type listener struct {
	testing.TB // nil: Check calls only the methods below

	mu     sync.Mutex // guards faults
	faults []error
}

func (*listener) Helper()             {}
func (*listener) Logf(string, ...any) {}

func (l *listener) Errorf(format string, args ...any) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.faults = append(l.faults, fmt.Errorf(format, args...))
}

func (l *listener) Fatalf(format string, args ...any) {
	l.Errorf(format, args...)
	runtime.Goexit()
}

func (l *listener) Fatal(args ...any) { l.Fatalf("%s", fmt.Sprint(args...)) }
