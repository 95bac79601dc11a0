package table

// The node and its staff. A comment says what the id of a row is, unless the row has its own.
var (
	Settings = ofNobody("settings", "any", ownedBy(Varies)) // see settings.go; each sealing key has an owner of its own
	Users    = ofNobody("users", "access.account", holds(Colleagues), personal, revokes(EndedAccess))
	Tokens   = ofNobody("tokens", "access.Token", holds(Colleagues), revokes(EndedAccess))       // hash of the token
	Sessions = ofNobody("sessions", "access.session", holds(Colleagues), revokesNothing)         // hash of the cookie; in no backup
	Grants   = ofNobody("grants", "access.Grant", holds(Colleagues), revokes(EndedAccess))       // UserID and the grant's own
	Notices  = ofNobody("notices", "access.Notice", holds(Colleagues), personal, revokesNothing) // UserID and the notice's own
	Seconds  = ofNobody("seconds", "access.TwoPersonRequest", holds(Colleagues), revokesNothing) // acts that need a second person
	Audit    = ofNobody("audit", "access.storedLine", holds(Colleagues), revokesNothing)         // 16 hex digits, counting up from 1
	Staff    = ofNobody("staff", "registers.Staff", holds(Colleagues), revokesNothing)           // who works here, with certificates

	Acknowledgements = ofNobody("acknowledgements", "tasklist.acknowledgements", holds(Colleagues), personal, revokesNothing) // UserID

	PartnerUsers    = ofNobody(OfPartners+"users", "access.account", holds(Colleagues), revokes(EndedAccess))
	PartnerSessions = ofNobody(OfPartners+"sessions", "access.session", holds(Colleagues), revokesNothing)
	PartnerSettings = ofNobody(OfPartners+"settings", "any")

	Incidents = ofNobody("incidents", "privacy.Breach")
	Erasures  = ofNobody("erasures", "privacy.Erasure", revokes(Erasure))
)

// What points to cases, and what the balai has for them.
var (
	Numbers          = ofNobody("numbers", "casenumbers.registerRow")      // register numbers, without gaps
	Handles          = ofNobody("handles", "domain.CaseID")                // handle of a case that travels or travelled
	Travellers       = ofNobody("travellers", "domain.CaseID")             // PersonID of one who travels or travelled
	TeamsByUser      = ofNobody("teams by user", "domain.CaseID")          // user, a space, case
	ImportedArchives = ofNobody("imported archives", "domain.CaseID")      // the case in the archive; outlives an erasure
	VisitReceipts    = ofNobody("visit receipts", "caseload.VisitReceipt") // hash of a sealed visit
	Houses           = ofNobody("houses", "care.Dormitory")
	Beds             = ofNobody("beds", "caseload.BedUse")          // a bed that is taken
	BedNights        = ofNobody("bed nights", "caseload.bedNights") // bed/stay
	Forms            = ofNobody("forms", "forms.Form")              // Ref of a form of this balai, or of one that the officers published
	Circulars        = ofNobody("circulars", "circular.entry")
	CircularFiles    = ofNobody("circular files", "[]byte") // checksum
	Proposals        = ofNobody("proposals", "programme.Batch")
	Imports          = ofNobody("imports", "importexport.Upload")
	Trips            = ofNobody("trips", "outreach.tripRow")

	LetterCards   = ofNobody("letter cards", "letter.CardRow")
	LetterNumbers = ofNobody("letter numbers", "letter.issueRow") // register/year/serial, without gaps
	LetterLookups = ofNobody("letter lookups", "string")          // code, number, or handoff and kind

	Reports       = ofNobody("reports", "report.snapshot")       // month
	ReportEntries = ofNobody("report entries", "report.Entries") // month

	ReportRevisions = ofNobody("report revisions", "report.snapshot") // period, "/" and revision
	MonthCounts     = ofNobody("month counts", "map[string]int")      // month

	NationalMonths = ofNobody("national months", "national.signedText") // month/signer/statement
	NationalCounts = ofNobody("national counts", "national.toldRow")    // month/balai

	WorkshopPromises = ofNobody("workshop promises", "workshop.Promises") // one row
	PlacedOrders     = ofNobody("placed orders", "workshop.placedOrder")  // of an open order at another balai
	Courses          = ofNobody("courses", "workshop.Course")
	Enrolments       = ofNobody("enrolments", "domain.CaseID") // course/provision
	SiteChecks       = ofNobody("site checks", "directory.SiteCheck")
)

// The counter, the public page and partners.
var (
	Tickets     = ofNobody("tickets", "frontdesk.Ticket")      // day, desk and number
	OpenTickets = ofNobody("open tickets", "frontdesk.Ticket") // that of a ticket that has not ended
	DeskMonths  = ofNobody("desk months", "frontdesk.DeskMonth")

	RequestCards    = ofNobody("request cards", "publicrequest.storedCard")
	RequestCodes    = ofCodes("request codes", "publicrequest.ID", "request-code") // hash of a code
	RequestLoads    = ofNobody("request loads", "int")                             // keyed hash of a network
	RelayedRequests = ofNobody("relayed requests", "publicrequest.relayMark")      // of a request that another balai passed here
	Appointments    = ofNobody("appointments", "[]publicrequest.ID")               // day and time

	Partners             = ofNobody("partners", "partner.Partner", withFiles)
	OutsideIndex         = ofNobody("outside index", "partner.indexRow")  // HandoffID
	ReplyCodes           = ofCodes("reply codes", "string", "reply-code") // hash of a reply code
	PartnerReferralCards = ofNobody("partner referral cards", "partnerintake.Card")
	SenderNumbers        = ofNobody("sender numbers", "domain.CaseID", searched) // hash of a sender's number, and the case
)

// Between balai.
var (
	Handoffs      = ofNobody("handoffs", "record.Record", withFiles)
	Outbox        = ofNobody("outbox", "outbox.Row, ledger.Proposal", ownedBy(Varies))
	PreparedIndex = ofNobody("prepared index", "drafts.draftPlace")              // that of a row in Prepared
	LateAddenda   = ofNobody("late words", "record.LateAddenda")                 // handle of a case that is elsewhere
	FilesAsked    = ofNobody("files asked", "fetch.Request")                     // part of a file that another balai is asked for
	Directory     = ofNobody("directory", "directory.Entry")                     // code of a balai
	InquiryIndex  = ofNobody("inquiry index", "directory.openInquiry", searched) // of the question

	CourierQueue    = ofNobody("courier queue", "peerqueue.queued")          // receiver/serial
	CourierReceipts = ofNobody("courier receipts", "time.Time", keptFor(90)) // sender/message
	CourierCounts   = ofNobody("courier counts", "peer.Usage")               // sender
	CourierPeers    = ofNobody("courier peers", "peerqueue.pairing")         // another balai
)
