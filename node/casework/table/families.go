package table

// The tables of households, relations and trips.
const (
	Members    Name = "household members" // owner: case; a record of care
	Relations  Name = "relations"         // owner: case; id: the other CaseID; each end has a row
	Trips      Name = "trips"             // owner: NodeOwner; id: of the trip; nothing of the people met
	TripPeople Name = "trip people"       // owner: the key of the trip; id: number on its list
)
