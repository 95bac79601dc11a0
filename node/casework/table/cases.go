package table

// Why rows stay behind when their case is handed over.
const (
	aboutThisBalai = "it is about the work and the staff of this balai"
	aboutOthers    = "it tells of other cases of this balai"
	notApproved    = "nobody has approved it yet"
)

// The file of a case. A comment says what the id of a row is, unless the row has its own.
var (
	Cases = ofCase("cases", "casework.Case", travels, ownPlace, onCard, revokes(Secrecy))
	// PersonID; the claims that were written down with this case.
	Persons    = ofCase("persons", "casework.Person", travels, ownPlace, onCard, revokesNothing)
	Steps      = ofCase("steps", "caseload.stepRow", travels, ownPlace, revokesNothing)
	Notes      = ofCase("notes", "casework.Note", travels, ownPlace, revokesNothing)
	Documents  = ofCase("documents", "casework.Document", travels, ownPlace, withFiles, revokesNothing)
	Consents   = ofCase("consents", "casework.Consent", travels, ownPlace, revokes(Withdrawal))
	FormsThere = ofCase("case forms", "forms.Form", travels, ownPlace, revokesNothing) // Ref of a form of another balai
	FormSheets = ofCase("form sheets", "forms.Sheet", travels, ownPlace, revokesNothing)
	// Sheet, section and version; rows are only added.
	FormAnswers = ofCase("form answers", "forms.Answer", travels, ownPlace, revokes(ContactBan))

	// Letters travel once they are signed. Before there is a case, each has a key of its own.
	Letters = ofCase("letters", "letter.Letter", travels, ownPlace, searched, revokesNothing)
)

// The records of care. Each row is a care.Record of the type that is named: see care.kinds.
var (
	Conferences   = ofCase("conferences", "care.Conference", travels, revokesNothing)
	Plans         = ofCase("plans", "care.Plan", travels, revokesNothing)
	Services      = ofCase("services", "care.Service", travels, revokesNothing)
	Provisions    = ofCase("provisions", "care.Provision", travels, revokesNothing)
	Tasks         = ofCase("tasks", "care.Task", travels, revokesNothing)
	Stays         = ofCase("stays", "care.Stay", travels, onCard, revokesNothing) // the board of beds
	Discharges    = ofCase("discharges", "care.Discharge", travels, revokesNothing)
	Visits        = ofCase("visits", "care.Visit", travels, revokesNothing)
	CareIncidents = ofCase("care incidents", "care.Incident", travels, revokesNothing)
	Dangers       = ofCase("dangers", "danger.Entry", travels, revokesNothing)
	CivilPapers   = ofCase("civil papers", "care.CivilPaper", travels, revokesNothing)
	Programmes    = ofCase("programmes", "care.Programme", travels, revokesNothing)
	Circle        = ofCase("circle", "care.Someone", travels, revokes(ContactBan))
	Members       = ofCase("household members", "care.HouseholdMember", travels, revokesNothing)
)

// What a balai keeps about a case for itself.
var (
	Stubs        = ofCase("stubs", "caseload.Stub", aboutThisBalai, revokesNothing)
	CaseHandoffs = ofCase("case handoffs", "caseload.HandoffLink", aboutThisBalai, revokesNothing) // HandoffID
	Teams        = ofCase("teams", "access.TeamMember", aboutThisBalai, revokes(EndedAccess))      // UserID
	BreakGlass   = ofCase("glass", "access.Glass", aboutThisBalai, revokesNothing)
	Requests     = ofCase("requests", "access.SubjectRequest", aboutThisBalai, revokesNothing)
	Limits       = ofCase("limits", "access.Restriction", "a restricted case does not leave", revokes(Restriction)) // CaseID
	Deaths       = ofCase("deaths", "caseload.deathRow", aboutThisBalai, revokesNothing)                            // CaseID
	Holds        = ofCase("holds", "access.Hold", aboutThisBalai, revokesNothing)                                   // CaseID
	// That of the line in Audit.
	AuditByCase = ofCase("audit by case", "struct{}", aboutThisBalai, revokesNothing)
	Inquiries   = ofCase("inquiries", "directory.Inquiry", aboutThisBalai, revokesNothing)
	Outsides    = ofCase("outsides", "referral.Outside", aboutThisBalai, revokesNothing)
	Nominees    = ofCase("nominees", "caseload.Nomination", aboutThisBalai, revokesNothing) // of the proposal
	// CaseID of another that may be of the same person.
	Decisions = ofCase("decisions", "casework.PairDecision", aboutOthers, searched, revokesNothing)
	// The other CaseID; each end has a row.
	Relations = ofCase("relations", "caseload.Relation", aboutOthers, searched, revokesNothing)

	Holders = ofCase("holders", "room.Holding", aboutThisBalai, revokesNothing) // balai, way and thing
	// Of the wish; without a case, under the key of the offer.
	WishWords = ofCase("wish words", "wishes.News", aboutThisBalai, ownedBy(Varies), revokesNothing)

	DangerReadings = ofCase("danger readings", "danger.Reading", aboutThisBalai, revokesNothing) // UserID

	// These two lie under the key of the handoff as long as its case is not here.
	Prepared       = ofCase("prepared", "referral.Prepared", notApproved, revokesNothing)
	Correspondence = ofCase("parcels", "handoff.correspondence, handoff.message", "each end of a handoff keeps its own",
		ownedBy(Varies), keptFor(90), searched, revokesNothing)
)

// What colleagues of other professions keep.
var (
	Medicines       = ofCase("medicines", "care.Medicine", travels, revokesNothing)  // rows are only added
	Allergies       = ofCase("allergies", "care.Allergies", travels, revokesNothing) // rows are only added
	Rounds          = ofCase("rounds", "care.Round", travels, revokesNothing)        // the id begins with the day
	SectionRequests = ofCase("section requests", "forms.Request", aboutThisBalai, revokesNothing)
	PastTeams       = ofCase("past teams", "access.TeamMember", aboutThisBalai, revokesNothing) // UserID, and since when
)
