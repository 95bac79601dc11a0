package health_test

import (
	"testing"
	"time"

	"serasi/node/cluster/health"
)

func TestRoundTripsOfADay(t *testing.T) {
	var h health.History
	var trips []float64
	start := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	for half := range time.Duration(61) {
		peer := health.Peer{Code: "MGL", Alive: true, RoundTrip: half * time.Second, Degraded: half == 60}
		trips = h.Examine(health.Facts{Now: start.Add(half * 30 * time.Minute), Peers: []health.Peer{peer}}).RoundTrips["MGL"]
	}
	if len(trips) != 24 || trips[0] != 14 || trips[22] != 58 || trips[23] != 0 {
		t.Errorf("after 30 hours: %v", trips)
	}
}
