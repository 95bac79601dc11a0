package report

import (
	"fmt"
	"maps"
	"slices"

	"serasi/node/care/outreach"
	"serasi/node/domain"
)

// countTrips counts the trips that began in the month, and the people whom this balai met in it.
func (p period) countTrips(tx domain.Tx, t tallies) error {
	trips, err := outreach.Counted(tx)
	t.begin(true, "outreach.trips", "outreach.met")
	for _, trip := range trips {
		if trip.Began != "" && p.hasDay(trip.Began) {
			t.thing("outreach.trips", Thing{Kind: "trip", ID: trip.ID, Day: trip.Began})
		}
		for _, day := range slices.Sorted(maps.Keys(trip.MetOn)) {
			for i := 0; i < trip.MetOn[day] && p.hasDay(day); i++ {
				t.thing("outreach.met", Thing{Kind: "trip", ID: fmt.Sprintf("%s/%s-%d", trip.ID, day, i), Day: day})
			}
		}
	}
	return err
}
