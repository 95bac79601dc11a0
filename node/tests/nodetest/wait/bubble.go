package wait

import (
	"runtime"
	"testing"
	"testing/synctest"
	"time"
)

// Bubble runs test in virtual time, which passes only while all its goroutines wait. So a busy machine
// cannot make it miss a time-out. The clock starts at the real time, not in 2000.
func Bubble(t *testing.T, test func(t *testing.T)) {
	t.Helper()
	BubbleAt(t, time.Now(), test)
}

// BubbleAt is Bubble with a clock that starts at a given time. If the clock stands still, or a goroutine outlives
// the test, the test fails with the stacks of those goroutines.
func BubbleAt(t *testing.T, start time.Time, test func(t *testing.T)) {
	t.Helper()
	if raceDetector {
		// The timers of a bubble share one context of the race detector, which crashes
		// when two cores use it at once (golang/go issue 78156).
		runtime.GOMAXPROCS(1)
	}
	// Not more often: each look stops all tests, and a bubble may wait a while for a sync.Once of another.
	err := watch(15*time.Second, func(entered func()) {
		synctest.Test(t, func(t *testing.T) {
			entered()
			<-time.After(time.Until(start.Round(0)))
			test(t)
		})
	})
	if err != nil {
		t.Fatal(err)
	}
}
