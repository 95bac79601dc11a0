package outreach

import "serasi/node/domain"

// A CountedTrip is what a month needs of a trip.
type CountedTrip struct {
	ID    string
	Began domain.Day         // empty until it is known that the team went
	MetOn map[domain.Day]int // people whom this balai wrote down
}

// Counted reads all trips.
func Counted(tx domain.Tx) (list []CountedTrip, err error) {
	trips, err := tripRowsTable.Rows(tx, domain.NodeOwner)
	for _, t := range trips {
		list = append(list, CountedTrip{t.ID, t.Began, t.MetOn})
	}
	return list, err
}
