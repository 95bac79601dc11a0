package access

import (
	"serasi/node/domain"
	"serasi/node/domain/staffing"
)

// A permission is one cell of the permission table. The zero value denies.
type permission struct {
	may    bool
	never  bool     // beats every other role of the same person
	near   Relation // how the actor must stand to the case
	stepUp bool     // only after having proved again who one is
	blind  bool     // secrecy groups do not narrow it, because it shows no case
	words  string   // for the person who is refused
}

// What a cell may say. The words for a refusal are the cell's own, because what
// somebody should do next depends on what they may do instead.
var (
	always   = permission{may: true, near: NoRelation}
	assigned = permission{may: true, near: Assigned, words: "this case is not assigned to you"}
	team     = permission{may: true, near: InTeam, words: "this case is not assigned to you"}
	unit     = permission{may: true, near: SameUnit, words: "this case is not in your unit"}
	balai    = permission{may: true, near: SameBalai, words: "name the case this is about"}
	prepare  = permission{words: "you may prepare this; the kepala balai decides"}
	approve  = permission{words: "the IT admin does this"}
	headOnly = permission{words: "only the kepala balai may do this, and says why"}
	never    = permission{never: true, words: "an IT admin runs the node and never sees a case"}
	ownLines = permission{may: true, near: Own, words: "you may see the record of your own cases and your own work"}
	unitLine = permission{may: true, near: SameUnit, words: "you may see the record of the cases of your unit"}
	watch    = permission{may: true, near: NoRelation, blind: true}
	allLines = permission{may: true, near: NoRelation, blind: true}
	onDuty   = permission{may: true, near: OnDuty, blind: true, words: "who is on duty gives this case a worker"}
	anyCase  = permission{may: true, near: SameBalai, blind: true, words: "name the case this is about"}
)

// confirmed is g for those who have just proved again who they are.
func confirmed(g permission) permission {
	g.stepUp = true
	return g
}

// cells are the permissions for one action by role; a role left out is denied.
type cells map[domain.Role]permission

// permissions is the whole permission table. Only allow reads it and nothing changes it;
// testdata/truth.txt spells out what follows from it.
var permissions = map[domain.Action]cells{
	domain.Register: {
		domain.Worker: always, domain.Supervisor: always, domain.Head: always, domain.FrontDesk: always,
		domain.AdminIT: never,
	},
	domain.Find: {
		domain.Worker: always, domain.Supervisor: always, domain.Head: always, domain.FrontDesk: always,
		domain.AdminIT: never,
	},
	domain.ReadCase: {
		domain.Worker: team, domain.Supervisor: unit, domain.Head: balai,
		domain.AdminIT: never,
	},
	// What is left of ReadCase once another balai has the case: see endsWithHandover.
	domain.FollowUp: {
		domain.Worker: assigned, domain.Supervisor: unit, domain.Head: balai,
		domain.AdminIT: never,
	},
	// Whoever helps with a case adds what is theirs to add; only the lead and
	// the supervisor change the case itself.
	domain.AddToCase: {
		domain.Worker: team, domain.Supervisor: unit,
		domain.AdminIT: never,
	},
	domain.WriteCase: {
		domain.Worker: assigned, domain.Supervisor: unit,
		domain.AdminIT: never,
	},
	domain.Assign: {
		domain.Supervisor: unit, domain.Head: balai,
		domain.AdminIT: never,
	},
	// An emergency at night waits for nobody's grant: what is shown is that the case
	// waits, and the initials.
	domain.Entrust: {
		domain.Worker: onDuty, domain.Supervisor: onDuty, domain.Head: anyCase, domain.FrontDesk: onDuty,
		domain.AdminIT: never,
	},
	domain.SetDuty: {domain.Supervisor: always, domain.Head: always, domain.AdminIT: never},
	domain.PrepareOffer: {
		domain.Worker: assigned, domain.Supervisor: unit, domain.Head: balai,
		domain.AdminIT: never,
	},
	domain.Offer: {
		domain.Worker: prepare, domain.Supervisor: prepare, domain.Head: confirmed(always),
		domain.AdminIT: never,
	},
	// An offer from another balai has no case here yet, so nobody can be
	// nearer to it than anybody else.
	domain.PrepareAnswer: {
		domain.Worker: always, domain.Supervisor: always, domain.Head: always,
		domain.AdminIT: never,
	},
	domain.Answer: {
		domain.Worker: prepare, domain.Supervisor: prepare, domain.Head: confirmed(always),
		domain.AdminIT: never,
	},
	domain.Arrive: {
		domain.Worker: confirmed(assigned), domain.Supervisor: confirmed(unit), domain.Head: confirmed(always),
		domain.AdminIT: never,
	},
	domain.Export: {
		domain.Head:    confirmed(balai),
		domain.AdminIT: never,
	},
	domain.BreakGlass: {
		domain.Worker: confirmed(balai), domain.Supervisor: confirmed(balai),
		domain.AdminIT: never,
	},
	domain.ReadAudit: {
		domain.Worker: ownLines, domain.Supervisor: unitLine, domain.Head: always, domain.FrontDesk: ownLines,
		domain.Auditor: allLines, domain.DPO: allLines,
	},
	domain.ManageUsers: {domain.Head: approve, domain.AdminIT: always},
	domain.ManageNode:  {domain.Head: approve, domain.AdminIT: always},
	domain.LeaveGroup:  {domain.Head: approve, domain.AdminIT: confirmed(always)},
	// The use case checks that nobody confirms their own request.
	domain.Confirm: {
		domain.Head:    confirmed(always),
		domain.AdminIT: confirmed(always),
		domain.DPO:     confirmed(always),
	},
	domain.ReadStatus: {
		domain.Worker: always, domain.Supervisor: always, domain.Head: always, domain.FrontDesk: always,
		domain.AdminIT: always, domain.Auditor: always, domain.DPO: always,
		staffing.Psychologist: always, staffing.Nurse: always, staffing.Therapist: always,
		staffing.Carer: always, staffing.Instructor: always, staffing.Companion: always,
		staffing.Secretariat: always,
	},
	ReadDirectory: {
		domain.Worker: always, domain.Supervisor: always, domain.Head: always, domain.FrontDesk: always,
		domain.AdminIT: always, domain.Auditor: always, domain.DPO: always,
		staffing.Psychologist: always, staffing.Nurse: always, staffing.Therapist: always,
		staffing.Carer: always, staffing.Instructor: always, staffing.Companion: always,
		staffing.Secretariat: always, staffing.Ministry: always,
	},
	domain.ReadReport: {
		domain.Supervisor: always, domain.Head: always, domain.Auditor: always, domain.DPO: always,
		domain.AdminIT: never,
	},
	ReadNational:         {domain.Head: always, staffing.Ministry: always},
	domain.WriteReport:   {domain.Supervisor: always, domain.Head: always, domain.AdminIT: never},
	domain.SignReport:    {domain.Head: confirmed(always), domain.AdminIT: never},
	domain.FeedRegister:  {domain.Head: confirmed(always), domain.AdminIT: never},
	domain.PrepareImport: {domain.Supervisor: always, domain.Head: always, domain.AdminIT: never},
	domain.Import: {
		domain.Supervisor: confirmed(always),
		domain.Head:       confirmed(always),
		domain.AdminIT:    never,
	},
	domain.SetUp: {domain.Supervisor: always, domain.Head: always, domain.AdminIT: always},
	domain.GrantSecrecy: {
		domain.Worker: headOnly, domain.Supervisor: headOnly, domain.Head: confirmed(always),
		domain.AdminIT: never,
	},
	// These lists mention cases without showing them, so secrecy groups do not hide them from
	// overseers.
	domain.Oversee: {
		domain.Supervisor: watch, domain.Head: watch, domain.Auditor: watch, domain.DPO: watch,
		domain.AdminIT: never,
	},
	domain.Review: {
		domain.Supervisor: watch, domain.DPO: watch,
		domain.AdminIT: never,
	},
	domain.KeepPrivacy: {
		domain.Supervisor: watch, domain.Head: watch, domain.DPO: watch,
		domain.AdminIT: never,
	},
	ServeCounter: {
		domain.Worker: always, domain.Supervisor: always, domain.Head: always, domain.FrontDesk: always,
		domain.AdminIT: never,
	},
	AnswerRequests: {
		domain.Worker: always, domain.Supervisor: always, domain.Head: always, domain.FrontDesk: always,
		domain.AdminIT: never,
	},
	OpenPublicPort: {domain.Head: confirmed(always)},
	// A partner's account hears about people, so an admin IT must not be able to make one.
	KeepPartnerAccounts: {domain.Supervisor: always, domain.Head: always, domain.AdminIT: never},
	// These three give a list, and no name on it: a name needs ReadCase or Assist for its case.
	RunWorkshop: {
		domain.Worker: always, domain.Supervisor: always, domain.Head: always,
		staffing.Therapist: always, staffing.Instructor: always,
		domain.AdminIT: never,
	},
	RunCourses: {
		domain.Worker: always, domain.Supervisor: always, domain.Head: always, staffing.Instructor: always,
		domain.AdminIT: never,
	},
	Outreach: {
		domain.Worker: always, domain.Supervisor: always, domain.Head: always, staffing.Companion: always,
		domain.AdminIT: never,
	},
	Assist: {
		domain.Worker: team, domain.Supervisor: unit,
		staffing.Psychologist: team, staffing.Nurse: team, staffing.Therapist: team,
		staffing.Carer: team, staffing.Instructor: team, staffing.Companion: team,
		domain.AdminIT: never,
	},
	ReportOwnWork: {
		domain.Worker: always, domain.Supervisor: always, domain.Head: always, domain.FrontDesk: always,
		staffing.Psychologist: always, staffing.Nurse: always, staffing.Therapist: always,
		staffing.Carer: always, staffing.Instructor: always, staffing.Companion: always,
		domain.AdminIT: never,
	},
	domain.KeepLetters: {
		domain.Supervisor: always, domain.Head: always, staffing.Secretariat: always,
		domain.AdminIT: never,
	},
	Watch:         {domain.AdminIT: always, staffing.Watcher: always},
	WatchHandoffs: {domain.AdminIT: always, staffing.Watcher: always, domain.Head: always},
	CountHandoffs: {domain.AdminIT: always, staffing.Watcher: always, domain.Head: always, staffing.Ministry: always},
	AllowOffline:  {domain.Head: always},
	ChooseKeepers: {domain.Head: always},
	RunTraining:   {domain.Supervisor: always, domain.Head: always, domain.AdminIT: always},
	// An erasure takes two people of these roles; the use case checks that they differ.
	domain.Erase: {
		domain.Head: confirmed(balai), domain.DPO: confirmed(balai),
		domain.AdminIT: never,
	},
}

// endsWithHandover are the acts that are over here once a case was handed over: its content is for the balai
// that has the person now. What stays is FollowUp, and the sealed copy for those to whom the law
// gives more: the head takes it out (Export), the data protection officer for the person who asked,
// and in an emergency it opens for half an hour (BreakGlass).
var endsWithHandover = map[domain.Action]bool{domain.ReadCase: true, Assist: true}

// allow is the table as a function. What it does not know it denies.
func allow(role domain.Role, act domain.Action) permission { return permissions[act][role] }

// suffices lists, for each relation a permission asks for, the relations that are
// near enough. Own does not stand in for Assigned: to have opened a case is not
// to be responsible for it.
var suffices = map[Relation][]Relation{
	NoRelation: {NoRelation, SameBalai, OnDuty, SameUnit, InTeam, Assigned, Own},
	SameBalai:  {SameBalai, OnDuty, SameUnit, InTeam, Assigned, Own},
	OnDuty:     {OnDuty},
	SameUnit:   {SameUnit, Assigned},
	InTeam:     {InTeam, Assigned},
	Assigned:   {Assigned},
	Own:        {Own, Assigned},
}

// Relation is how an actor stands to a case.
type Relation string

// The relations. They are read from the store for each request.
const (
	NoRelation Relation = "none"
	Own        Relation = "own"      // wrote or opened it
	Assigned   Relation = "assigned" // lead of the case
	InTeam     Relation = "team"     // helps with the case: a psychologist, a nurse
	OnDuty     Relation = "duty"     // is on duty, whatever the case
	SameUnit   Relation = "unit"     // leads the unit that has the case
	SameBalai  Relation = "balai"
)

// scopeFor says which scope lets a token do an action. An action that is missing
// here can be done by no token.
var scopeFor = map[domain.Action]Scope{
	domain.Find:          ScopeRead,
	domain.ReadCase:      ScopeRead,
	domain.FollowUp:      ScopeRead,
	domain.Export:        ScopeRead,
	domain.BreakGlass:    ScopeRead,
	domain.ReadAudit:     ScopeRead,
	domain.ReadStatus:    ScopeRead,
	Watch:                ScopeRead,
	WatchHandoffs:        ScopeRead,
	CountHandoffs:        ScopeRead,
	ReadDirectory:        ScopeRead,
	ReportOwnWork:        ScopeRead,
	domain.Oversee:       ScopeRead,
	domain.Register:      ScopeWrite,
	domain.WriteCase:     ScopeWrite,
	domain.Assign:        ScopeWrite,
	domain.Entrust:       ScopeWrite,
	domain.SetDuty:       ScopeWrite,
	domain.Erase:         ScopeWrite,
	domain.AddToCase:     ScopeWrite,
	domain.Confirm:       ScopeWrite,
	domain.GrantSecrecy:  ScopeWrite,
	domain.Review:        ScopeWrite,
	domain.KeepPrivacy:   ScopeWrite,
	domain.ReadReport:    ScopeRead,
	ReadNational:         ScopeRead,
	domain.FeedRegister:  ScopeRead,
	domain.WriteReport:   ScopeWrite,
	domain.SignReport:    ScopeWrite,
	domain.PrepareImport: ScopeWrite,
	domain.Import:        ScopeWrite,
	domain.PrepareOffer:  ScopeHandoff,
	domain.Offer:         ScopeHandoff,
	domain.PrepareAnswer: ScopeHandoff,
	domain.Answer:        ScopeHandoff,
	domain.Arrive:        ScopeHandoff,
	domain.ManageUsers:   ScopeNode,
	domain.ManageNode:    ScopeNode,
	domain.LeaveGroup:    ScopeNode,
	domain.SetUp:         ScopeWrite,
	domain.KeepLetters:   ScopeWrite,
	ServeCounter:         ScopeWrite,
	AnswerRequests:       ScopeWrite,
	OpenPublicPort:       ScopeWrite,
	KeepPartnerAccounts:  ScopeWrite,
	RunWorkshop:          ScopeWrite,
	RunCourses:           ScopeWrite,
	Outreach:             ScopeWrite,
	Assist:               ScopeWrite,
	AllowOffline:         ScopeWrite,
	ChooseKeepers:        ScopeWrite,
	RunTraining:          ScopeWrite,
}
