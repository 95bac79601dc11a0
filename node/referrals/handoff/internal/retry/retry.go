// Package retry computes the delay before the next try.
package retry

import (
	"math/rand/v2"
	"time"
)

// Next is when to try again after so many failures: exponential backoff with jitter.
func Next(failures int, first, longest time.Duration) time.Time {
	wait := longest
	if failures < 20 {
		wait = min(wait, first<<(failures-1))
	}
	return time.Now().Add(wait/2 + rand.N(wait/2+1))
}
