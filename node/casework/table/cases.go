package table

// Why rows stay behind when their case is handed over.
const (
	aboutThisBalai = "it is about the work and the staff of this balai"
	aboutOthers    = "it tells of other cases of this balai"
	notApproved    = "nobody has approved it yet"
)

// The file of a case. A comment says what the id of a row is, unless the row has its own.
var (
	Cases       = ofCase("cases", "casework.Case", travels, ownPlace, onCard)
	Persons     = ofCase("persons", "casework.Person", travels, ownPlace, onCard) // PersonID; the claims that were written down with this case
	Steps       = ofCase("steps", "caseload.stepRow", travels, ownPlace)
	Notes       = ofCase("notes", "casework.Note", travels, ownPlace)
	Documents   = ofCase("documents", "casework.Document", travels, ownPlace, withFiles)
	Consents    = ofCase("consents", "casework.Consent", travels, ownPlace)
	FormsThere  = ofCase("case forms", "forms.Form", travels, ownPlace) // Ref of a form of another balai
	FormSheets  = ofCase("form sheets", "forms.Sheet", travels, ownPlace)
	FormAnswers = ofCase("form answers", "forms.Answer", travels, ownPlace) // sheet, section and version; rows are only added

	// Letters travel once they are signed. Before there is a case, each has a key of its own.
	Letters = ofCase("letters", "letter.Letter", travels, ownPlace, searched)
)

// The records of care. Each row is a care.Record of the type that is named: see care.kinds.
var (
	Conferences   = ofCase("conferences", "care.Conference", travels)
	Plans         = ofCase("plans", "care.Plan", travels)
	Services      = ofCase("services", "care.Service", travels)
	Provisions    = ofCase("provisions", "care.Provision", travels)
	Tasks         = ofCase("tasks", "care.Task", travels)
	Stays         = ofCase("stays", "care.Stay", travels, onCard) // the board of beds
	Discharges    = ofCase("discharges", "care.Discharge", travels)
	Visits        = ofCase("visits", "care.Visit", travels)
	CareIncidents = ofCase("care incidents", "care.Incident", travels)
	Dangers       = ofCase("dangers", "danger.Entry", travels)
	CivilPapers   = ofCase("civil papers", "care.CivilPaper", travels)
	Programmes    = ofCase("programmes", "care.Programme", travels)
	Circle        = ofCase("circle", "care.Someone", travels)
	Members       = ofCase("household members", "care.HouseholdMember", travels)
)

// What a balai keeps about a case for itself.
var (
	Stubs        = ofCase("stubs", "caseload.Stub", aboutThisBalai)
	CaseHandoffs = ofCase("case handoffs", "caseload.HandoffLink", aboutThisBalai) // HandoffID
	Teams        = ofCase("teams", "access.TeamMember", aboutThisBalai)            // UserID
	BreakGlass   = ofCase("glass", "access.Glass", aboutThisBalai)
	Requests     = ofCase("requests", "access.SubjectRequest", aboutThisBalai)
	Limits       = ofCase("limits", "access.Restriction", "a restricted case does not leave") // CaseID
	Deaths       = ofCase("deaths", "caseload.deathRow", aboutThisBalai)                      // CaseID
	Holds        = ofCase("holds", "access.Hold", aboutThisBalai)                             // CaseID
	AuditByCase  = ofCase("audit by case", "struct{}", aboutThisBalai)                        // that of the line in Audit
	Inquiries    = ofCase("inquiries", "directory.Inquiry", aboutThisBalai)
	Outsides     = ofCase("outsides", "referral.Outside", aboutThisBalai)
	Nominees     = ofCase("nominees", "caseload.Nomination", aboutThisBalai)           // of the proposal
	Decisions    = ofCase("decisions", "casework.PairDecision", aboutOthers, searched) // CaseID of another that may be of the same person
	Relations    = ofCase("relations", "caseload.Relation", aboutOthers, searched)     // the other CaseID; each end has a row

	Holders   = ofCase("holders", "room.Holding", aboutThisBalai)                    // balai, way and thing
	WishWords = ofCase("wish words", "wishes.News", aboutThisBalai, ownedBy(Varies)) // of the wish; without a case, under the key of the offer

	DangerReadings = ofCase("danger readings", "danger.Reading", aboutThisBalai) // UserID

	// These two lie under the key of the handoff as long as its case is not here.
	Prepared       = ofCase("prepared", "referral.Prepared", notApproved)
	Correspondence = ofCase("parcels", "handoff.correspondence, handoff.message", "each end of a handoff keeps its own",
		ownedBy(Varies), keptFor(90), searched)
)

// What colleagues of other professions keep.
var (
	Medicines       = ofCase("medicines", "care.Medicine", travels)  // rows are only added
	Allergies       = ofCase("allergies", "care.Allergies", travels) // rows are only added
	Rounds          = ofCase("rounds", "care.Round", travels)        // the id begins with the day
	SectionRequests = ofCase("section requests", "forms.Request", aboutThisBalai)
	PastTeams       = ofCase("past teams", "access.TeamMember", aboutThisBalai) // UserID, and since when
)
