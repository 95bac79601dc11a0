package outreach

import (
	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// A CountedTrip is what a month needs of a trip.
type CountedTrip struct {
	ID    string
	Began casework.Day         // empty until it is known that the team went
	MetOn map[casework.Day]int // people whom this balai wrote down
}

// Counted reads all trips.
func Counted(tx casework.Tx) (list []CountedTrip, err error) {
	trips, err := stored.Rows[tripRow](tx, table.Trips, casework.NodeOwner)
	for _, t := range trips {
		list = append(list, CountedTrip{t.ID, t.Began, t.MetOn})
	}
	return list, err
}
