package disk

import (
	"context"
	"fmt"
	"sync"
	"time"
)

// Watchdog notices that a call to a store does not come back. A leader whose
// disk hangs goes on sending heartbeats, so nobody else would notice.
type Watchdog struct {
	limit   time.Duration
	onStall func(error) // called at most once

	mu    sync.Mutex // guards calls and next
	calls map[uint64]call
	next  uint64
}

type call struct {
	name  string
	since time.Time
}

// NewWatchdog returns a watchdog that calls onStall, from Run, when a call takes longer than limit.
func NewWatchdog(limit time.Duration, onStall func(error)) *Watchdog {
	return &Watchdog{limit: limit, onStall: onStall, calls: map[uint64]call{}}
}

// Watch notes the start of a call; the caller runs what it returns at the end.
func (w *Watchdog) Watch(name string) (done func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.next++
	id := w.next
	w.calls[id] = call{name, time.Now()}
	return func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		delete(w.calls, id)
	}
}

// Run looks at the calls until ctx ends.
func (w *Watchdog) Run(ctx context.Context) {
	tick := time.NewTicker(max(w.limit/4, time.Millisecond))
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case now := <-tick.C:
			if name := w.stalled(now); name != "" {
				w.onStall(fmt.Errorf("%w: %s took longer than %v", ErrStalled, name, w.limit))
				return
			}
		}
	}
}

func (w *Watchdog) stalled(now time.Time) string {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, c := range w.calls {
		if now.Sub(c.since) > w.limit {
			return c.name
		}
	}
	return ""
}

// Longest returns the age of the oldest call that has not returned.
func (w *Watchdog) Longest() (age time.Duration) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, c := range w.calls {
		age = max(age, time.Since(c.since))
	}
	return age
}
