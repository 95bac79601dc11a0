package table

// Why rows stay behind when their case is handed over.
const (
	aboutThisBalai = "it is about the work and the staff of this balai"
	aboutOthers    = "it tells of other cases of this balai"
	notApproved    = "nobody has approved it yet"

	endsAtEachBalai = "the next balai gets a copy of a hold that stands, and ends it by itself"
)

// The file of a case. A comment says what the id of a row is, unless the row has its own.
var (
	Cases = ofCase("cases", travels, aboutBoth, ownPlace, onCard, revokes(Secrecy))
	// PersonID; the claims that were written down with this case.
	Persons    = ofCase("persons", travels, aboutPerson, ownPlace, onCard, revokesNothing)
	Steps      = ofCase("steps", travels, aboutCase, ownPlace, revokesNothing)
	Notes      = ofCase("notes", travels, aboutCase, ownPlace, revokesNothing)
	Documents  = ofCase("documents", travels, aboutCase, ownPlace, withFiles, revokesNothing)
	Consents   = ofCase("consents", travels, aboutBoth, ownPlace, revokes(Withdrawal))
	FormsThere = ofCase("case forms", travels, aboutBoth, ownPlace, revokesNothing) // Ref of a form of another balai
	FormSheets = ofCase("form sheets", travels, aboutBoth, ownPlace, revokesNothing)
	// Sheet, section and version; rows are only added.
	FormAnswers = ofCase("form answers", travels, aboutBoth, ownPlace, revokes(ContactBan))

	// Letters travel once they are signed. Before there is a case, each has a key of its own.
	Letters = ofCase("letters", travels, aboutCase, ownPlace, searched, revokesNothing)
)

// The records of care. Each row is a care.Record: see care.kinds.
var (
	Conferences   = ofCase("conferences", travels, aboutCase, revokesNothing)
	Plans         = ofCase("plans", travels, aboutCase, revokesNothing)
	Services      = ofCase("services", travels, aboutCase, revokesNothing)
	Provisions    = ofCase("provisions", travels, aboutCase, revokesNothing)
	Tasks         = ofCase("tasks", travels, aboutCase, revokesNothing)
	Stays         = ofCase("stays", travels, aboutBoth, onCard, revokesNothing) // the board of beds
	Discharges    = ofCase("discharges", travels, aboutCase, revokesNothing)
	Visits        = ofCase("visits", travels, aboutCase, revokesNothing)
	CareIncidents = ofCase("care incidents", travels, aboutCase, revokesNothing)
	Dangers       = ofCase("dangers", travels, aboutPerson, revokesNothing)
	Protections   = ofCase("protections", travels, aboutPerson, revokesNothing)
	CivilPapers   = ofCase("civil papers", travels, aboutCase, revokesNothing)
	Programmes    = ofCase("programmes", travels, aboutCase, revokesNothing)
	Circle        = ofCase("circle", travels, aboutBoth, revokes(ContactBan))
	Members       = ofCase("household members", travels, aboutCase, revokesNothing)
)

// What a balai keeps about a case for itself.
var (
	Stubs        = ofCase("stubs", aboutThisBalai, aboutCase, revokesNothing)
	CaseHandoffs = ofCase("case handoffs", aboutThisBalai, aboutCase, revokesNothing) // HandoffID
	Teams        = ofCase("teams", aboutThisBalai, aboutCase, revokes(EndedAccess))   // UserID
	BreakGlass   = ofCase("glass", aboutThisBalai, aboutCase, revokesNothing)
	Requests     = ofCase("requests", aboutThisBalai, aboutCase, revokesNothing)
	Limits       = ofCase("limits", "a restricted case does not leave", aboutPerson, revokes(Restriction)) // CaseID
	Deaths       = ofCase("deaths", aboutThisBalai, aboutPerson, revokesNothing)                           // CaseID
	// CaseID for the hold of this balai, and "others" for the rest.
	Holds = ofCase("holds", endsAtEachBalai, aboutCase, revokesNothing)
	// That of the line in Audit, for an empty row; or "l", the month and the UserID of a reader of lists.
	AuditByCase = ofCase("audit by case", aboutThisBalai, aboutCase, revokesNothing)
	Inquiries   = ofCase("inquiries", aboutThisBalai, aboutCase, revokesNothing)
	Outsides    = ofCase("outsides", aboutThisBalai, aboutCase, revokesNothing)
	Nominees    = ofCase("nominees", aboutThisBalai, aboutCase, revokesNothing) // of the proposal
	// CaseID of another that may be of the same person.
	Decisions = ofCase("decisions", aboutOthers, aboutPerson, searched, revokesNothing)
	// The other CaseID; each end has a row.
	Relations = ofCase("relations", aboutOthers, aboutCase, searched, revokesNothing)

	// The proof that it expects. Until the handover, the destination keeps them under the key of the handoff.
	FamilyLinks = ofCase("family links", aboutOthers, aboutCase, ownedBy(Varies), searched, revokesNothing)

	Holders = ofCase("holders", aboutThisBalai, aboutCase, revokesNothing) // balai, way and thing
	Waivers = ofCase("waivers", aboutThisBalai, aboutCase, revokesNothing) // CaseID
	// Of the wish; without a case, under the key of the offer.
	WishWords = ofCase("wish words", aboutThisBalai, aboutCase, ownedBy(Varies), revokesNothing)

	Reviews = ofCase("reviews", aboutThisBalai, aboutCase, revokesNothing) // CaseID

	DangerReadings = ofCase("danger readings", aboutThisBalai, aboutCase, revokesNothing) // UserID

	// These two lie under the key of the handoff as long as its case is not here.
	Prepared       = ofCase("prepared", notApproved, aboutCase, revokesNothing)
	Correspondence = ofCase("parcels", "each end of a handoff keeps its own", aboutCase,
		ownedBy(Varies), keptFor(90), searched, revokesNothing)
)

// What colleagues of other professions keep.
var (
	Medicines       = ofCase("medicines", travels, aboutBoth, revokesNothing)   // rows are only added
	Allergies       = ofCase("allergies", travels, aboutPerson, revokesNothing) // rows are only added
	Rounds          = ofCase("rounds", travels, aboutPerson, revokesNothing)    // the id begins with the day
	SectionRequests = ofCase("section requests", aboutThisBalai, aboutCase, revokesNothing)
	PastTeams       = ofCase("past teams", aboutThisBalai, aboutCase, revokesNothing) // UserID, and since when
)

// ChangesACase reports whether a write to t may change what a case shows. Reading a case writes only AuditByCase.
func (t Name) ChangesACase() bool {
	d := t.Table()
	return d != nil && d.Holds == TheCase && t != AuditByCase
}
