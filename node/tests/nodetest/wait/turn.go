package wait

import (
	"runtime"
	"runtime/metrics"
	"sync"
	"time"
)

var turns sync.Mutex

// Turn returns when this process has time for more nodes, one caller after the other. Nodes that
// wait too long for the processor miss their time-outs and dial each other anew, which costs more
// of it: a few too many make all tests ten times slower. After a minute it returns anyway.
func Turn() {
	turns.Lock()
	defer turns.Unlock()
	for began := time.Now(); backlog() > 1.5 && time.Since(began) < time.Minute; {
	}
}

// backlog is how many goroutines wait for each processor, in the mean of a fifth of a second.
func backlog() float64 {
	const looks = 20
	sample, waiting := []metrics.Sample{{Name: "/sched/goroutines/runnable:goroutines"}}, uint64(0)
	for range looks {
		<-time.After(10 * time.Millisecond)
		metrics.Read(sample)
		waiting += sample[0].Value.Uint64()
	}
	return float64(waiting) / looks / float64(runtime.GOMAXPROCS(0))
}
