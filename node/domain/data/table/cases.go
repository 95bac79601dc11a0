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
	Cases = ofCase("cases", "domain.Case", travels, aboutBoth, ownPlace, onCard, revokes(Secrecy))
	// PersonID; the claims that were written down with this case.
	Persons    = ofCase("persons", "domain.Person", travels, aboutPerson, ownPlace, onCard, revokesNothing)
	Steps      = ofCase("steps", "timeline.Row", travels, aboutCase, ownPlace, revokesNothing)
	Notes      = ofCase("notes", "domain.Note", travels, aboutCase, ownPlace, revokesNothing)
	Documents  = ofCase("documents", "domain.Document", travels, aboutCase, ownPlace, withFiles, revokesNothing)
	Consents   = ofCase("consents", "domain.Consent", travels, aboutBoth, ownPlace, revokes(Withdrawal))
	FormsThere = ofCase("case forms", "forms.Form", travels, aboutBoth, ownPlace, revokesNothing) // Ref of a form of another balai
	FormSheets = ofCase("form sheets", "forms.FormInstance", travels, aboutBoth, ownPlace, revokesNothing)
	// Sheet, section and version; rows are only added.
	FormAnswers = ofCase("form answers", "forms.SavedSection", travels, aboutBoth, ownPlace, revokes(ContactBan))

	// Letters travel once they are signed. Before there is a case, each has a key of its own.
	Letters = ofCase("letters", "letter.letterRow", travels, aboutCase, ownPlace, searched, revokesNothing)
)

// The records of care. Each row is a care.Record of the type that is named: see care.kinds.
var (
	Conferences   = ofCase("conferences", "care.Conference", travels, aboutCase, revokesNothing)
	Plans         = ofCase("plans", "care.Plan", travels, aboutCase, revokesNothing)
	Services      = ofCase("services", "care.Service", travels, aboutCase, revokesNothing)
	Provisions    = ofCase("provisions", "care.Provision", travels, aboutCase, revokesNothing)
	Tasks         = ofCase("tasks", "care.Task", travels, aboutCase, revokesNothing)
	Stays         = ofCase("stays", "care.Stay", travels, aboutBoth, onCard, revokesNothing) // the board of beds
	Discharges    = ofCase("discharges", "care.Discharge", travels, aboutCase, revokesNothing)
	Visits        = ofCase("visits", "care.Visit", travels, aboutCase, revokesNothing)
	CareIncidents = ofCase("care incidents", "care.Incident", travels, aboutCase, revokesNothing)
	Dangers       = ofCase("dangers", "danger.Entry", travels, aboutPerson, revokesNothing)
	Protections   = ofCase("protections", "care.ProtectionEntry", travels, aboutPerson, revokesNothing)
	CivilPapers   = ofCase("civil papers", "care.CivilPaper", travels, aboutCase, revokesNothing)
	Programmes    = ofCase("programmes", "care.Programme", travels, aboutCase, revokesNothing)
	Circle        = ofCase("circle", "care.RelatedPerson", travels, aboutBoth, revokes(ContactBan))
	Members       = ofCase("household members", "care.HouseholdMember", travels, aboutCase, revokesNothing)
)

// What a balai keeps about a case for itself.
var (
	Stubs        = ofCase("stubs", "caseload.Stub", aboutThisBalai, aboutCase, revokesNothing)
	CaseHandoffs = ofCase("case handoffs", "caseload.HandoffLink", aboutThisBalai, aboutCase, revokesNothing) // HandoffID
	Teams        = ofCase("teams", "access.TeamMember", aboutThisBalai, aboutCase, revokes(EndedAccess))      // UserID
	BreakGlass   = ofCase("glass", "access.Glass", aboutThisBalai, aboutCase, revokesNothing)
	Requests     = ofCase("requests", "privacy.SubjectRequest", aboutThisBalai, aboutCase, revokesNothing)
	Limits       = ofCase("limits", "privacy.Restriction", "a restricted case does not leave", aboutPerson, revokes(Restriction)) // CaseID
	Deaths       = ofCase("deaths", "caseload.deathRow", aboutThisBalai, aboutPerson, revokesNothing)                             // CaseID
	// CaseID for the hold of this balai, and "others" for the rest.
	Holds = ofCase("holds", "privacy.holdRow, privacy.otherHolds", endsAtEachBalai, aboutCase, revokesNothing)
	// That of the line in Audit, for an empty row; or "l", the month and the UserID of a reader of lists.
	AuditByCase = ofCase("audit by case", "access.listReads", aboutThisBalai, aboutCase, revokesNothing)
	Inquiries   = ofCase("inquiries", "directory.Inquiry", aboutThisBalai, aboutCase, revokesNothing)
	Outsides    = ofCase("outsides", "referral.PartnerReferral", aboutThisBalai, aboutCase, revokesNothing)
	Nominees    = ofCase("nominees", "caseload.Nomination", aboutThisBalai, aboutCase, revokesNothing) // of the proposal
	// CaseID of another that may be of the same person.
	Decisions = ofCase("decisions", "domain.PairDecision", aboutOthers, aboutPerson, searched, revokesNothing)
	// The other CaseID; each end has a row.
	Relations = ofCase("relations", "caseload.Relation", aboutOthers, aboutCase, searched, revokesNothing)

	// The proof that it expects. Until the handover, the destination keeps them under the key of the handoff.
	FamilyLinks = ofCase("family links", "caseload.LinkRow", aboutOthers, aboutCase, ownedBy(Varies), searched, revokesNothing)

	Holders = ofCase("holders", "feature.Holding", aboutThisBalai, aboutCase, revokesNothing)  // balai, way and thing
	Waivers = ofCase("waivers", "peerqueue.waiver", aboutThisBalai, aboutCase, revokesNothing) // CaseID
	// Of the wish; without a case, under the key of the offer.
	WishWords = ofCase("wish words", "datarights.News", aboutThisBalai, aboutCase, ownedBy(Varies), revokesNothing)

	Reviews = ofCase("reviews", "caseload.reviewRow", aboutThisBalai, aboutCase, revokesNothing) // CaseID

	DangerReadings = ofCase("danger readings", "danger.Reading", aboutThisBalai, aboutCase, revokesNothing) // UserID

	// These two lie under the key of the handoff as long as its case is not here.
	Prepared       = ofCase("prepared", "referral.Draft", notApproved, aboutCase, revokesNothing)
	Correspondence = ofCase("parcels", "record.Correspondence, record.Message", "each end of a handoff keeps its own", aboutCase,
		ownedBy(Varies), keptFor(90), searched, revokesNothing)
)

// What colleagues of other professions keep.
var (
	Medicines       = ofCase("medicines", "care.Medicine", travels, aboutBoth, revokesNothing)    // rows are only added
	Allergies       = ofCase("allergies", "care.Allergies", travels, aboutPerson, revokesNothing) // rows are only added
	Rounds          = ofCase("rounds", "care.Round", travels, aboutPerson, revokesNothing)        // the id begins with the day
	SectionRequests = ofCase("section requests", "forms.Request", aboutThisBalai, aboutCase, revokesNothing)
	PastTeams       = ofCase("past teams", "access.TeamMember", aboutThisBalai, aboutCase, revokesNothing) // UserID, and since when
)
