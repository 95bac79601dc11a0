package report

import (
	"fmt"
	"maps"
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/table"
)

// storedTrip is what a month needs of the row that package outreach writes.
type storedTrip struct {
	ID    string               `json:"id"`
	Place string               `json:"place"`
	Began casework.Day         `json:"began"`
	MetOn map[casework.Day]int `json:"metOn"`
}

// countTrips counts the trips that began in the month, and the people whom this balai met in it.
func (p period) countTrips(tx casework.Tx, t tallies) error {
	trips, err := casework.RowsOf[storedTrip](tx, table.Trips, casework.NodeOwner)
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
