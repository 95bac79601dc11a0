package access

import (
	"strconv"
	"testing"
	"time"
)

// No caller can see how much the throttle remembers, so this test looks inside.
func TestTheThrottleStaysBounded(t *testing.T) {
	list, now := throttle{tries: map[string]tries{}}, time.Unix(1e9, 0)
	for i := range maxTries / 2 {
		list.begin(now, accountKey(strconv.Itoa(i)), sourceKey(strconv.Itoa(i)), tries{})
		if len(list.tries) > maxTries {
			t.Fatalf("%d keys after %d tries", len(list.tries), i+1)
		}
	}
}
