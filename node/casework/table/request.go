package table

// The tables of requests from the public. Only the first holds anything about a person.
const (
	PublicRequests Name = "public requests" // owner: a key of its own for each; id: the owner again
	OpenRequests   Name = "open requests"   // owner: NodeOwner; id: of a request that waits for staff
	RequestCards   Name = "request cards"   // owner: NodeOwner; id: of the request; its state and dates
	RequestCodes   Name = "request codes"   // owner: NodeOwner; id: hash of a code
	Appointments   Name = "appointments"    // owner: NodeOwner; id: day and time; the requests that hold a place
)
