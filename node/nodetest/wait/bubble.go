package wait

import (
	"testing"
	"testing/synctest"
	"time"
)

// Bubble runs test in virtual time, which passes only while all its goroutines wait. So a busy machine
// cannot make it miss a time-out. The clock starts at the real time, not in 2000.
func Bubble(t *testing.T, test func(t *testing.T)) {
	t.Helper()
	now := time.Now()
	synctest.Test(t, func(t *testing.T) {
		<-time.After(time.Until(now.Round(0)))
		test(t)
	})
}
