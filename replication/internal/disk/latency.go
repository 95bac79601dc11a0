package disk

import (
	"slices"
	"sync"
	"time"
)

// Latencies keeps the last few hundred durations of one kind. Those older than statsWindow
// do not count: a quiet group writes little, and one slow write must not show for days.
type Latencies struct {
	mu   sync.Mutex // guards ring and n
	ring [512]durationSample
	n    int
}

type durationSample struct {
	at   time.Time
	took time.Duration
}

const statsWindow = 15 * time.Minute

// Add records one duration.
func (d *Latencies) Add(took time.Duration) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.ring[d.n%len(d.ring)] = durationSample{time.Now(), took}
	d.n++
}

// Percentiles are zero if nothing was recorded lately.
func (d *Latencies) Percentiles() (p50, p99 time.Duration) {
	var all []time.Duration
	d.mu.Lock()
	for _, x := range d.ring[:min(d.n, len(d.ring))] {
		if time.Since(x.at) < statsWindow {
			all = append(all, x.took)
		}
	}
	d.mu.Unlock()
	if len(all) == 0 {
		return 0, 0
	}
	slices.Sort(all)
	return all[len(all)/2], all[len(all)*99/100]
}
