package wait

import (
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

func waitsForALock(mu *sync.Mutex) { mu.Lock() }

func TestTheWatchdogNamesWhoStopsTheClock(t *testing.T) {
	var mu sync.Mutex
	mu.Lock()
	ended := make(chan struct{})
	err := watch(time.Millisecond, func(entered func()) {
		defer close(ended)
		synctest.Test(t, func(*testing.T) {
			entered()
			go waitsForALock(&mu)
			<-time.After(time.Second)
		})
	})
	mu.Unlock()
	<-ended
	if err == nil || !strings.Contains(err.Error(), "waitsForALock") {
		t.Errorf("the watchdog says: %v", err)
	}
}
