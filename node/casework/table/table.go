// Package table names the tables of a node's store, and says who owns the rows of
// each and what their IDs are.
package table

// Name names one kind of record in the node's store. The names are stored:
// never rename one, only add.
type Name string

// The tables of a node. Rows of a case table belong to a case (owner is its
// CaseID) and are sealed with that case's own key; rows of other tables have
// the owner NodeOwner.
const (
	Cases          Name = "cases"     // owner: case; id: the CaseID again
	Persons        Name = "persons"   // owner: case; id: PersonID; the claims that were written down with this case
	Notes          Name = "notes"     // owner: case
	Documents      Name = "documents" // owner: case; the content lies in a blob
	Consents       Name = "consents"  // owner: case
	Stubs          Name = "stubs"     // owner: case; what stays after a hand-over
	Handoffs       Name = "handoffs"  // owner: NodeOwner; id: HandoffID
	Correspondence Name = "parcels"   // owner: case; sealed summary and packet of a handoff, as its own end may read it
	Outbox         Name = "outbox"    // owner: NodeOwner; id: sortable
	Users          Name = "users"     // owner: NodeOwner
	Tokens         Name = "tokens"    // owner: NodeOwner; id: hash of the token
	Audit          Name = "audit"     // owner: NodeOwner; id: 16 hex digits, counting up from 1
	Settings       Name = "settings"  // owner: NodeOwner; cursor, counters, keys of this node
	Replays        Name = "replays"   // owner: NodeOwner; answers kept for an Idempotency-Key
	Numbers        Name = "numbers"   // owner: NodeOwner; register numbers given out, without gaps

	Sessions   Name = "sessions"  // owner: NodeOwner; id: hash of the cookie; in no backup
	Grants     Name = "grants"    // owner: NodeOwner; id: UserID and the grant's own
	Teams      Name = "teams"     // owner: case; id: UserID of one who helps with it
	BreakGlass Name = "glass"     // owner: case; id: sortable; who opened it in an emergency
	Requests   Name = "requests"  // owner: case; id: what the person asked of their data
	Limits     Name = "limits"    // owner: case; id: the CaseID again; that its use is restricted
	Holds      Name = "holds"     // owner: case; id: the CaseID again; that a court or another authority still needs it
	Incidents  Name = "incidents" // owner: NodeOwner; breaches of data
	Erasures   Name = "erasures"  // owner: NodeOwner; asked for, done, and what stays
	Notices    Name = "notices"   // owner: NodeOwner; id: UserID and the notice's own
	Seconds    Name = "seconds"   // owner: NodeOwner; id: sortable; acts that need a second person, as asked and as confirmed

	Conferences   Name = "conferences"    // owner: case; these and those below are records of care
	Plans         Name = "plans"          // owner: case
	Services      Name = "services"       // owner: case
	Provisions    Name = "provisions"     // owner: case
	Tasks         Name = "tasks"          // owner: case
	Stays         Name = "stays"          // owner: case
	Discharges    Name = "discharges"     // owner: case
	Visits        Name = "visits"         // owner: case
	CareIncidents Name = "care incidents" // owner: case
	CivilPapers   Name = "civil papers"   // owner: case
	Programmes    Name = "programmes"     // owner: case
	Drafts        Name = "drafts"         // owner: case, or NodeOwner; id: UserID and the form
	Houses        Name = "houses"         // owner: NodeOwner
	Beds          Name = "beds"           // owner: NodeOwner; id: bed that is taken, and by which case

	Letters       Name = "letters"        // owner: case, or the letter itself before there is a case; id: ID
	LetterCards   Name = "letter cards"   // owner: NodeOwner; id: ID; nothing of a person
	LetterNumbers Name = "letter numbers" // owner: NodeOwner; id: register/year/serial, without gaps
	LetterLookups Name = "letter lookups" // owner: NodeOwner; id: code, number, or handoff and kind

	Forms       Name = "forms"        // owner: NodeOwner; id: Ref of a form of this balai
	FormsThere  Name = "case forms"   // owner: case; id: Ref of a form of another balai, as it came with the case
	FormSheets  Name = "form sheets"  // owner: case; id: SheetID
	FormAnswers Name = "form answers" // owner: case; id: sheet, section and version; rows are only added

	Reports       Name = "reports"        // owner: NodeOwner; id: month; what was signed
	ReportEntries Name = "report entries" // owner: NodeOwner; id: month; what was entered by hand
	Imports       Name = "imports"        // owner: NodeOwner; id: ImportID
	ImportRows    Name = "import rows"    // owner: ImportID, so that one upload is shredded by itself
	Staff         Name = "staff"          // owner: NodeOwner; who works here, with certificates
	Complaints    Name = "complaints"     // owner: NodeOwner; id: year and serial

	AuditByCase  Name = "audit by case" // owner: case; id: that of the line in Audit
	Steps        Name = "steps"         // owner: case; what became of it, and when
	Decisions    Name = "decisions"     // owner: case; id: CaseID of another that may be of the same person
	CaseHandoffs Name = "case handoffs" // owner: case; id: HandoffID; how far it is with this case
	Handles      Name = "handles"       // owner: NodeOwner; id: handle of a case that travels or travelled
	Travellers   Name = "travellers"    // owner: NodeOwner; id: PersonID of one who travels or travelled
)

// The tables of handoffs that wait for the head, of the directory and of the
// partners that run no node.
const (
	Prepared      Name = "prepared"       // owner: case, or the handoff that is answered; id: its own
	PreparedIndex Name = "prepared index" // owner: NodeOwner; id: that of a row in Prepared; where it lies
	Inquiries     Name = "inquiries"      // owner: case; questions about somebody who is not named
	InquiryIndex  Name = "inquiry index"  // owner: NodeOwner; id: of the question; its case, and who does not have it yet
	Directory     Name = "directory"      // owner: NodeOwner; id: code of a balai; what it says about itself
	Partners      Name = "partners"       // owner: NodeOwner; id: code of a partner that runs no node
	Outsides      Name = "outsides"       // owner: case; id: HandoffID; referrals to partners
	OutsideIndex  Name = "outside index"  // owner: NodeOwner; id: HandoffID; where it lies, and until when an answer is due
	ReplyCodes    Name = "reply codes"    // owner: NodeOwner; id: hash of a reply code

	HeardInquiries Name = "heard inquiries" // owner: NodeOwner; questions of other balai

	LateAddenda Name = "late words"  // owner: NodeOwner; id: handle of a case that is elsewhere; what is to follow it there
	FilesAsked  Name = "files asked" // owner: NodeOwner; id: part of a case file that another balai is asked for
)
