package table

// Words about people that lie beside the cases. A comment says what the id of a row is, unless the
// row has its own.
var (
	Drafts           = ofSomebody("drafts", "caseload.Draft", Node, 30, ownedBy(Varies), personal) // UserID and the form; under its case, if it has one
	Visitors         = ofSomebody("visitors", "counter.visitorRow", Own, 62)
	PublicRequests   = ofSomebody("public requests", "request.content", Own, 90)
	PartnerReferrals = ofSomebody("partner referrals", "district.ReferralFile", Own, 90, withFiles)
	TripPeople       = ofSomebody("trip people", "outreach.personRow", Own, 90) // number on the list; one key a trip
	ImportRows       = ofSomebody("import rows", "exchange.ImportRow, []byte", Own, 30)
	Complaints       = ofSomebody("complaints", "report.Complaint", Node, forGood) // year and serial
	Replays          = ofSomebody("replays", "once.Outcome", Node, 1)              // answers kept for an Idempotency-Key

	// CourierBodies lie under the key of what they are about, and go with it.
	CourierBodies = declare(Table{Name: "courier bodies", Row: "any", Owner: Varies, Holds: Somebody})

	WorkOrders     = ofNobody("work orders", "workshop.Order", holds(Unnamed), ownedBy(Own), keptFor(90)) // the balai that ordered
	Wishes         = ofNobody("wishes", "wishes.row", holds(Unnamed), keptFor(730))                       // it outlives an erasure, as its proof
	HeardInquiries = ofNobody("heard inquiries", "directory.HeardInquiry", holds(Unnamed))
)
