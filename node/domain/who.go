package domain

import (
	"slices"
	"time"
)

// Role is what somebody is at a balai. Federation officers are keys, not roles.
type Role string

// The main roles. staffing.Roles lists all.
const (
	Worker     Role = "pekerja sosial"
	Supervisor Role = "supervisor"
	Head       Role = "kepala balai"
	FrontDesk  Role = "petugas loket"
	AdminIT    Role = "admin it" // runs the node; never reads a case
	Auditor    Role = "auditor"
	DPO        Role = "ppdp" // pejabat pelindungan data pribadi
)

// Action is something the permission table decides about.
type Action string

// Actions of the permission table. Package access has more.
const (
	Register      Action = "register"       // open a case
	Find          Action = "find"           // minimum card of a person
	ReadCase      Action = "read case"      //
	WriteCase     Action = "write case"     // also addenda, notes, documents, consents
	Assign        Action = "assign"         //
	PrepareOffer  Action = "prepare offer"  // draft an offer for the head; plan and record the departure
	Offer         Action = "offer"          // offer, withdraw, ask to cancel, answer
	PrepareAnswer Action = "prepare answer" //
	Answer        Action = "answer"         // accept, decline, ask, wait, redirect, confirm a cancel, report
	Arrive        Action = "arrive"         // record arrival, sign the handover: receive
	Export        Action = "export"         //
	BreakGlass    Action = "break glass"    //
	ReadAudit     Action = "read audit"     //
	ManageUsers   Action = "manage users"   //
	ManageNode    Action = "manage node"    // node, backup, members, invitations
	LeaveGroup    Action = "leave group"    // end a membership: our own, or with officers another's
	ReadStatus    Action = "read status"    // node status, ledger events, members
	Erase         Action = "erase"          // one of two people
	AddToCase     Action = "add to case"    // own notes, documents and sections; all that a team member writes
	Confirm       Action = "confirm"        // be the second person for what an admin IT may not do alone
	GrantSecrecy  Action = "grant secrecy"  // let somebody see a secrecy group; say whether a case is in one
	Oversee       Action = "oversee"        // grants, break-glass, requests and incidents, to read
	Review        Action = "review"         // judge a break-glass
	KeepPrivacy   Action = "keep privacy"   // requests of the people we serve, restrictions, incidents
	ReadReport    Action = "read report"    // the figures of a month, which name nobody
	WriteReport   Action = "write report"   // figures that are entered by hand
	SignReport    Action = "sign report"    //
	FeedRegister  Action = "feed register"  // take people out for a central register
	PrepareImport Action = "prepare import" // upload a table, say what its columns are, try it
	Import        Action = "import"         // open cases from a table, and undo that
	SetUp         Action = "set up"         // the balai's own forms, calendar, houses and beds
	Entrust       Action = "entrust"        // give a worker to a case that nobody looks after, without seeing it
	SetDuty       Action = "set duty"       // say who is on duty
	KeepLetters   Action = "keep letters"   // note how numbered letters were sent, without reading them
	FollowUp      Action = "follow up"      // of a case that was handed over: where it went, the receipt, what is left to do
)

// ViaFolder is the Via of whoever showed the token in the node's data folder: nobody
// by name, who may ask how the node is.
const ViaFolder = "folder"

// An Actor is the caller: a signed-in person or a token, with roles as stored now.
type Actor struct {
	User    UserID
	Name    string // for letters and the screen; never for a log
	Roles   []Role
	Unit    string
	Grants  []ConfidentialityGroup // secrecy groups this person may see
	Token   string                 // id of the API token, if one was used
	Session string                 // id of the login session, if a browser's was used
	StepUp  bool                   // proved again within the last five minutes
	Via     string                 // api, web, cli, node, folder

	OneUnit   bool // accounts and cases without a unit form one unit in this balai
	Suspended bool // access waits for its review after a restore; for what pages offer, and not for decisions
	Replaced  bool // the node was replaced, and changes nothing any more
	TakesBack bool // set by a use case that stops something, which no suspension may refuse
	FromField bool // files what was entered on a phone: it keeps its date, and follows a case that has left since
	OnlyAdds  bool // set by a use case that adds to a case and gives nothing of it back

	// PeerAnswered is set while access is suspended, once a backup peer has told which access has ended. It is for
	// what pages offer, and not for decisions.
	PeerAnswered bool
	// ForCare is set by a use case that gives no more than the narrow view of care: the medicine chart, allergies, dangers
	// and the bed. For it, grants, duty and emergency access count even while access is suspended.
	ForCare bool

	// AttendanceDay is set by the use cases of a course's attendance list. Whoever took part on that day is
	// still a participant for them, whatever their result since.
	AttendanceDay Day
}

// AwaitsPeer reports whether access is suspended and no backup peer has answered yet. Confidential files are closed then.
func (a Actor) AwaitsPeer() bool { return a.Suspended && !a.PeerAnswered }

// Lacks returns the secrecy groups that a may not see.
func (a Actor) Lacks() []ConfidentialityGroup {
	return slices.DeleteFunc(slices.Clone(ConfidentialityGroups), func(g ConfidentialityGroup) bool { return slices.Contains(a.Grants, g) })
}

// AuditEntry is one entry of the audit trail: who did what to what, and why. It is
// written before the answer is sent. It holds no content.
type AuditEntry struct {
	Seq     uint64    `json:"seq"`
	At      time.Time `json:"at"`
	User    UserID    `json:"user,omitempty"`
	Name    string    `json:"name,omitempty"`
	Role    Role      `json:"role,omitempty"`
	Via     string    `json:"via,omitempty"`
	Token   string    `json:"token,omitempty"` // id of the API token, if one was used
	Act     string    `json:"act"`             // an Action, or a word for what the node did by itself
	What    string    `json:"what,omitempty"`  // which part of the case: notes, stage, ...; never content
	Case    CaseID    `json:"case,omitempty"`
	Person  PersonID  `json:"person,omitempty"`
	Handoff HandoffID `json:"handoff,omitempty"`
	// Document is the one that was opened or added; lines of older programs do
	// not name it.
	Document DocumentID `json:"document,omitempty"`
	// Cases are the ids of the further cases that the answer showed, with spaces between them, so that an AuditEntry can be
	// compared. Only package access stores them, and no interface gives them out.
	Cases string `json:"-"`

	Outcome string `json:"outcome"` // done, denied, refused
	Why     string `json:"why,omitempty"`
	Prev    string `json:"prev"` // hash of the line before, hex
	Hash    string `json:"hash"` // SHA-256 over Prev and this line without Hash
}
