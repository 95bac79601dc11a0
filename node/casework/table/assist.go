package table

// The tables of the professions that assist with a case.
const (
	TeamsByUser   Name = "teams by user"  // owner: NodeOwner; id: user, a space, case; the id of the case
	VisitReceipts Name = "visit receipts" // owner: NodeOwner; id: hash of a sealed visit; whether it was filed
)
