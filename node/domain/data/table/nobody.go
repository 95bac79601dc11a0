package table

// The node and its staff. A comment says what the id of a row is, unless the row has its own.
var (
	Settings = ofNobody("settings", ownedBy(Varies)) // see settings.go; each sealing key has an owner of its own
	Users    = ofNobody("users", holds(Colleagues), personal, revokes(EndedAccess))
	Tokens   = ofNobody("tokens", holds(Colleagues), revokes(EndedAccess))      // hash of the token
	Sessions = ofNobody("sessions", holds(Colleagues), revokesNothing)          // hash of the cookie; in no backup
	Grants   = ofNobody("grants", holds(Colleagues), revokes(EndedAccess))      // UserID and the grant's own
	Notices  = ofNobody("notices", holds(Colleagues), personal, revokesNothing) // UserID and the notice's own
	Seconds  = ofNobody("seconds", holds(Colleagues), revokesNothing)           // acts that need a second person
	Audit    = ofNobody("audit", holds(Colleagues), revokesNothing)             // 16 hex digits, counting up from 1
	Staff    = ofNobody("staff", holds(Colleagues), revokesNothing)             // who works here, with certificates

	Acknowledgements = ofNobody("acknowledgements", holds(Colleagues), personal, revokesNothing) // UserID

	PartnerUsers    = ofNobody(OfPartners+"users", holds(Colleagues), revokes(EndedAccess))
	PartnerSessions = ofNobody(OfPartners+"sessions", holds(Colleagues), revokesNothing)
	PartnerSettings = ofNobody(OfPartners + "settings")

	Incidents = ofNobody("incidents")
	Erasures  = ofNobody("erasures", revokes(Erasure))
)

// What points to cases, and what the balai has for them.
var (
	Numbers          = ofNobody("numbers")           // register numbers, without gaps
	Handles          = ofNobody("handles")           // handle of a case that travels or travelled
	Travellers       = ofNobody("travellers")        // PersonID of one who travels or travelled
	TeamsByUser      = ofNobody("teams by user")     // user, a space, case
	ImportedArchives = ofNobody("imported archives") // the case in the archive; outlives an erasure
	VisitReceipts    = ofNobody("visit receipts")    // hash of a sealed visit
	Houses           = ofNobody("houses")
	Beds             = ofNobody("beds")       // a bed that is taken
	BedNights        = ofNobody("bed nights") // bed/stay
	Forms            = ofNobody("forms")      // Ref of a form of this balai, or of one that the officers published
	Circulars        = ofNobody("circulars")
	CircularFiles    = ofNobody("circular files") // checksum
	Proposals        = ofNobody("proposals")
	Imports          = ofNobody("imports")
	Trips            = ofNobody("trips")

	LetterCards   = ofNobody("letter cards")
	LetterNumbers = ofNobody("letter numbers") // register/year/serial, without gaps
	LetterLookups = ofNobody("letter lookups") // code, number, or handoff and kind

	Reports       = ofNobody("reports")        // month
	ReportEntries = ofNobody("report entries") // month

	ReportRevisions = ofNobody("report revisions") // period, "/" and revision
	MonthCounts     = ofNobody("month counts")     // month

	NationalMonths  = ofNobody("national months")  // month/signer/statement
	NationalCounts  = ofNobody("national counts")  // month/balai
	NationalAnswers = ofNobody("national answers") // a question to all balai

	WorkshopPromises = ofNobody("workshop promises") // one row
	PlacedOrders     = ofNobody("placed orders")     // of an open order at another balai
	Courses          = ofNobody("courses")
	Enrolments       = ofNobody("enrolments") // course/provision
	SiteChecks       = ofNobody("site checks")
)

// The counter, the public page and partners.
var (
	Tickets     = ofNobody("tickets")      // day, desk and number
	OpenTickets = ofNobody("open tickets") // that of a ticket that has not ended
	DeskMonths  = ofNobody("desk months")

	RequestCards    = ofNobody("request cards")
	RequestCodes    = ofCodes("request codes", "request-code") // hash of a code
	RequestLoads    = ofNobody("request loads")                // keyed hash of a network
	RelayedRequests = ofNobody("relayed requests")             // of a request that another balai passed here
	Appointments    = ofNobody("appointments")                 // day and time

	Partners             = ofNobody("partners", withFiles)
	OutsideIndex         = ofNobody("outside index")            // HandoffID
	ReplyCodes           = ofCodes("reply codes", "reply-code") // hash of a reply code
	PartnerReferralCards = ofNobody("partner referral cards")
	SenderNumbers        = ofNobody("sender numbers", searched) // hash of a sender's number, and the case
)

// Between balai.
var (
	Handoffs      = ofNobody("handoffs", withFiles)
	Outbox        = ofNobody("outbox", ownedBy(Varies))
	PreparedIndex = ofNobody("prepared index")          // that of a row in Prepared
	LateAddenda   = ofNobody("late words")              // handle of a case that is elsewhere
	FilesAsked    = ofNobody("files asked")             // part of a file that another balai is asked for
	Directory     = ofNobody("directory")               // code of a balai
	InquiryIndex  = ofNobody("inquiry index", searched) // of the question

	CourierQueue    = ofNobody("courier queue")                 // receiver/serial
	CourierReceipts = ofNobody("courier receipts", keptFor(90)) // sender/message
	CourierCounts   = ofNobody("courier counts")                // sender
	CourierPeers    = ofNobody("courier peers")                 // another balai
)

// OutboxIndexOwner owns the rows of Outbox that list the open commands by their handoff.
const OutboxIndexOwner = "by handoff"
