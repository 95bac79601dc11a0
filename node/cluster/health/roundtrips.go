package health

import (
	"slices"
	"time"

	"serasi/node/domain"
)

// A node keeps one round trip an hour to each balai, for a day, in memory.
const keptTrips = 24

// sampleTrips returns the round trips of the last hours. It never changes a map that it has returned.
func (h *History) sampleTrips(c Checkup) map[domain.BalaiCode][]float64 {
	if h.tripsAt.IsZero() || c.At.Before(h.tripsAt) {
		h.tripsAt = c.At
	}
	if domain.Elapsed(c.At, h.tripsAt) < time.Hour {
		return h.trips
	}
	next := map[domain.BalaiCode][]float64{}
	for _, b := range c.Balais {
		if b.Lamp != Healthy {
			b.RoundTrip = 0 // what was measured last is old
		}
		all := append(slices.Clone(h.trips[b.Balai]), b.RoundTrip)
		next[b.Balai] = all[max(0, len(all)-keptTrips):]
	}
	h.trips, h.tripsAt = next, c.At
	return next
}
