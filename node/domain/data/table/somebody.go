package table

// Words about people that lie beside the cases. A comment says what the id of a row is, unless the
// row has its own.
var (
	// UserID and the form; under its case, if it has one.
	Drafts           = ofSomebody("drafts", "formdrafts.Draft", Node, 30, ownedBy(Varies), personal, revokesNothing)
	Visitors         = ofSomebody("visitors", "frontdesk.visitorRow", Own, 62, revokesNothing)
	PublicRequests   = ofSomebody("public requests", "publicrequest.content", Own, 90, revokesNothing)
	PartnerReferrals = ofSomebody("partner referrals", "partnerintake.ReferralFile", Own, 90, withFiles, revokesNothing)
	TripPeople       = ofSomebody("trip people", "outreach.personRow", Own, 90, revokesNothing) // number on the list; one key a trip
	ImportRows       = ofSomebody("import rows", "importexport.ImportRow, []byte", Own, 30, revokesNothing)
	Complaints       = ofSomebody("complaints", "registers.Complaint", Node, forGood, revokesNothing) // year and serial
	Replays          = ofSomebody("replays", "idempotency.Outcome", Node, 1, revokesNothing)          // answers kept for an Idempotency-Key

	// CourierBodies lie under the key of what they are about, and go with it.
	CourierBodies = declare(Table{Name: "courier bodies", Row: "any", Owner: Varies, Holds: Somebody}, revokesNothing)

	// The balai that ordered.
	WorkOrders = ofNobody("work orders", "workshop.Order", holds(Unnamed), ownedBy(Own), keptFor(90), revokesNothing)
	// It outlives an erasure, as its proof.
	Wishes         = ofNobody("wishes", "datarights.row", holds(Unnamed), keptFor(730), revokes(Notification))
	HeardInquiries = ofNobody("heard inquiries", "directory.HeardInquiry", holds(Unnamed), revokesNothing)
)
