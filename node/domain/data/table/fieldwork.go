package table

// Work on a phone without a connection.
var (
	FieldPacks    = ofNobody("field packs", keptFor(730))
	FieldReceipts = ofNobody("field receipts") // kept for good, because unsent entries never expire
	FieldCards    = ofNobody("field cards", holds(Unnamed), revokesNothing)
	// An entry that waits for a decision is the only copy, so it has no term.
	FieldEntries = ofSomebody("field entries", Node, forGood, ownedBy(Varies), revokesNothing)
)
