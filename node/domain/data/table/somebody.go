package table

// Words about people that lie beside the cases. A comment says what the id of a row is, unless the
// row has its own.
var (
	// UserID and the form; under its case, if it has one.
	Drafts           = ofSomebody("drafts", Node, 30, ownedBy(Varies), personal, revokesNothing)
	Visitors         = ofSomebody("visitors", Own, 62, revokesNothing)
	PublicRequests   = ofSomebody("public requests", Own, 90, revokesNothing)
	PartnerReferrals = ofSomebody("partner referrals", Own, 90, withFiles, revokesNothing)
	TripPeople       = ofSomebody("trip people", Own, 90, revokesNothing) // number on the list; one key a trip
	ImportRows       = ofSomebody("import rows", Own, 30, revokesNothing)
	Complaints       = ofSomebody("complaints", Node, forGood, revokesNothing) // year and serial
	Replays          = ofSomebody("replays", Node, 1, revokesNothing)          // answers kept for an Idempotency-Key

	// CourierBodies lie under the key of what they are about, and go with it.
	CourierBodies = declare(Table{Name: "courier bodies", Owner: Varies, Holds: Somebody}, revokesNothing)

	// The balai that ordered.
	WorkOrders = ofNobody("work orders", holds(Unnamed), ownedBy(Own), keptFor(90), revokesNothing)
	// It outlives an erasure, as its proof.
	Wishes         = ofNobody("wishes", holds(Unnamed), keptFor(730), revokes(Notification))
	HeardInquiries = ofNobody("heard inquiries", holds(Unnamed), revokesNothing)
)
