// Package wait lets concurrent tests wait for a condition with a deadline, instead of sleeping.
package wait

import (
	"fmt"
	"os"
	"runtime"
	"testing"
	"time"
)

// Virtual reports whether the caller runs in a testing/synctest bubble, whose clock has no monotonic reading.
func Virtual() bool {
	now := time.Now()
	return now == now.Round(0) //nolint:staticcheck // Equal would ignore the monotonic reading
}

// Limit is how long to wait for what must come: onWallClock, or in virtual time enough for two of the
// slowest rounds of the shipped profile.
func Limit(onWallClock time.Duration) Patience {
	if Virtual() {
		return Patience(35 * time.Minute)
	}
	return Patience(onWallClock)
}

// For asks until the answer is yes. After Limit(time.Minute) the test has failed.
func For(t testing.TB, what string, yes func() bool) {
	t.Helper()
	began, patience := time.Now(), Limit(time.Minute)
	for {
		asked := time.Now()
		if yes() {
			return
		}
		if !patience.Rest(time.Since(asked), Pause(began)) {
			t.Fatalf("gave up waiting for %s", what)
		}
	}
}

// Pause is the rest between two questions; it grows with the wait. Whoever asks all the
// time takes the processor from those it waits for.
func Pause(began time.Time) time.Duration {
	if Virtual() {
		return min(max(time.Since(began)/5, 10*time.Millisecond), 5*time.Second)
	}
	return min(max(time.Since(began)/20, 3*time.Millisecond), 100*time.Millisecond)
}

// Patience is how long a test still waits. On a machine that is busy with other
// work all takes longer, and nobody may give up because of that: a rest counts as
// long as it was meant to be, the time that a question took for a quarter, and both
// the less, the more programs want the processor.
type Patience time.Duration

// Rest waits for a while after a question, and reports whether there is patience
// left.
func (p *Patience) Rest(asked, rest time.Duration) bool {
	<-time.After(rest)
	*p -= Patience(float64(asked/4+rest) / busy())
	return *p > 0
}

// Minute is how long to wait at most for what must come, where only a time can be
// given and Patience cannot: a minute, and more on a busy machine or in virtual time.
func Minute() time.Duration { return time.Duration(float64(Limit(time.Minute)) * busy()) }

// Stretch is how long the time-out of a protocol must be, given what is enough on a
// quiet machine. On a busy one a healthy node may not have its turn for long, and
// nodes that lose each other all the time do nothing else. The race detector makes
// every machine a busy one.
func Stretch(quiet time.Duration) time.Duration {
	if Virtual() {
		return quiet
	}
	return time.Duration(float64(quiet) * min(max(slowed, busy()/4), 5))
}

// busy is how many programs wanted each processor in the last minute, and at least
// 1: everything may take that many times longer. It is 1 where the system does not say.
func busy() float64 {
	if Virtual() {
		return 1
	}
	var load float64
	b, err := os.ReadFile("/proc/loadavg")
	if err == nil {
		_, err = fmt.Sscan(string(b), &load)
	}
	if err != nil {
		return 1
	}
	return max(1, load/float64(runtime.NumCPU()))
}
