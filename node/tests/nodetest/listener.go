package nodetest

import (
	"fmt"
	"runtime"
	"sync"
	"testing"
)

// seenBy returns the same federation, reporting its failures to t.
func (c *Cluster) seenBy(t testing.TB) *Cluster {
	view := &Cluster{T: t, clusterState: c.clusterState}
	for _, b := range c.Balai {
		view.Balai = append(view.Balai, &Balai{c: view, balaiState: b.balaiState})
	}
	return view
}

// A listener collects failures instead of failing the test.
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
