package table

// The tables of requests from the public. Only the first holds anything about a person.
const (
	PublicRequests  Name = "public requests"  // owner: the ID of the request, so that it is shredded by itself
	RequestCards    Name = "request cards"    // owner: NodeOwner; id: of the request; its state and dates
	RequestCodes    Name = "request codes"    // owner: NodeOwner; id: hash of a code
	RequestLoads    Name = "request loads"    // owner: NodeOwner; id: keyed hash of a network; its unanswered requests
	RelayedRequests Name = "relayed requests" // owner: NodeOwner; id: of a request that another balai passed here
	Appointments    Name = "appointments"     // owner: NodeOwner; id: day and time; the requests that hold a place
)
