package access

import "serasi/node/casework"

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
type cells map[casework.Role]permission

// permissions is the whole permission table. Only allow reads it and nothing changes it;
// testdata/truth.txt spells out what follows from it.
var permissions = map[casework.Action]cells{
	casework.Register: {
		casework.Worker: always, casework.Supervisor: always, casework.Head: always, casework.FrontDesk: always,
		casework.AdminIT: never,
	},
	casework.Find: {
		casework.Worker: always, casework.Supervisor: always, casework.Head: always, casework.FrontDesk: always,
		casework.AdminIT: never,
	},
	casework.ReadCase: {
		casework.Worker: team, casework.Supervisor: unit, casework.Head: balai,
		casework.AdminIT: never,
	},
	// What is left of ReadCase once another balai has the case: see endsWithHandover.
	casework.FollowUp: {
		casework.Worker: assigned, casework.Supervisor: unit, casework.Head: balai,
		casework.AdminIT: never,
	},
	// Whoever helps with a case adds what is theirs to add; only the lead and
	// the supervisor change the case itself.
	casework.AddToCase: {
		casework.Worker: team, casework.Supervisor: unit,
		casework.AdminIT: never,
	},
	casework.WriteCase: {
		casework.Worker: assigned, casework.Supervisor: unit,
		casework.AdminIT: never,
	},
	casework.Assign: {
		casework.Supervisor: unit, casework.Head: balai,
		casework.AdminIT: never,
	},
	// An emergency at night waits for nobody's grant: what is shown is that the case
	// waits, and the initials.
	casework.Entrust: {
		casework.Worker: onDuty, casework.Supervisor: onDuty, casework.Head: anyCase, casework.FrontDesk: onDuty,
		casework.AdminIT: never,
	},
	casework.SetDuty: {casework.Supervisor: always, casework.Head: always, casework.AdminIT: never},
	casework.PrepareOffer: {
		casework.Worker: assigned, casework.Supervisor: unit, casework.Head: balai,
		casework.AdminIT: never,
	},
	casework.Offer: {
		casework.Worker: prepare, casework.Supervisor: prepare, casework.Head: confirmed(always),
		casework.AdminIT: never,
	},
	// An offer from another balai has no case here yet, so nobody can be
	// nearer to it than anybody else.
	casework.PrepareAnswer: {
		casework.Worker: always, casework.Supervisor: always, casework.Head: always,
		casework.AdminIT: never,
	},
	casework.Answer: {
		casework.Worker: prepare, casework.Supervisor: prepare, casework.Head: confirmed(always),
		casework.AdminIT: never,
	},
	casework.Arrive: {
		casework.Worker: confirmed(assigned), casework.Supervisor: confirmed(unit), casework.Head: confirmed(always),
		casework.AdminIT: never,
	},
	casework.Export: {
		casework.Head:    confirmed(balai),
		casework.AdminIT: never,
	},
	casework.BreakGlass: {
		casework.Worker: confirmed(balai), casework.Supervisor: confirmed(balai),
		casework.AdminIT: never,
	},
	casework.ReadAudit: {
		casework.Worker: ownLines, casework.Supervisor: unitLine, casework.Head: always, casework.FrontDesk: ownLines,
		casework.Auditor: allLines, casework.DPO: allLines,
	},
	casework.ManageUsers: {casework.Head: approve, casework.AdminIT: always},
	casework.ManageNode:  {casework.Head: approve, casework.AdminIT: always},
	casework.LeaveGroup:  {casework.Head: approve, casework.AdminIT: confirmed(always)},
	// The use case checks that nobody confirms their own request.
	casework.Confirm: {
		casework.Head:    confirmed(always),
		casework.AdminIT: confirmed(always),
		casework.DPO:     confirmed(always),
	},
	casework.ReadStatus: {
		casework.Worker: always, casework.Supervisor: always, casework.Head: always, casework.FrontDesk: always,
		casework.AdminIT: always, casework.Auditor: always, casework.DPO: always,
		Psychologist: always, Nurse: always, Therapist: always, Carer: always, Instructor: always, Companion: always,
		Secretariat: always,
	},
	casework.ReadReport: {
		casework.Supervisor: always, casework.Head: always, casework.Auditor: always, casework.DPO: always,
		casework.AdminIT: never,
	},
	ReadNational:           {casework.Head: always, Ministry: always},
	casework.WriteReport:   {casework.Supervisor: always, casework.Head: always, casework.AdminIT: never},
	casework.SignReport:    {casework.Head: confirmed(always), casework.AdminIT: never},
	casework.FeedRegister:  {casework.Head: confirmed(always), casework.AdminIT: never},
	casework.PrepareImport: {casework.Supervisor: always, casework.Head: always, casework.AdminIT: never},
	casework.Import: {
		casework.Supervisor: confirmed(always),
		casework.Head:       confirmed(always),
		casework.AdminIT:    never,
	},
	casework.SetUp: {casework.Supervisor: always, casework.Head: always, casework.AdminIT: always},
	casework.GrantSecrecy: {
		casework.Worker: headOnly, casework.Supervisor: headOnly, casework.Head: confirmed(always),
		casework.AdminIT: never,
	},
	// These lists mention cases without showing them, so secrecy groups do not hide them from
	// overseers.
	casework.Oversee: {
		casework.Supervisor: watch, casework.Head: watch, casework.Auditor: watch, casework.DPO: watch,
		casework.AdminIT: never,
	},
	casework.Review: {
		casework.Supervisor: watch, casework.DPO: watch,
		casework.AdminIT: never,
	},
	casework.KeepPrivacy: {
		casework.Supervisor: watch, casework.Head: watch, casework.DPO: watch,
		casework.AdminIT: never,
	},
	ServeCounter: {
		casework.Worker: always, casework.Supervisor: always, casework.Head: always, casework.FrontDesk: always,
		casework.AdminIT: never,
	},
	AnswerRequests: {
		casework.Worker: always, casework.Supervisor: always, casework.Head: always, casework.FrontDesk: always,
		casework.AdminIT: never,
	},
	OpenPublicPort: {casework.Head: confirmed(always)},
	// A partner's account hears about people, so an admin IT must not be able to make one.
	KeepPartnerAccounts: {casework.Supervisor: always, casework.Head: always, casework.AdminIT: never},
	// These three give a list, and no name on it: a name needs ReadCase or Assist for its case.
	RunWorkshop: {
		casework.Worker: always, casework.Supervisor: always, casework.Head: always,
		Therapist: always, Instructor: always,
		casework.AdminIT: never,
	},
	RunCourses: {
		casework.Worker: always, casework.Supervisor: always, casework.Head: always, Instructor: always,
		casework.AdminIT: never,
	},
	Outreach: {
		casework.Worker: always, casework.Supervisor: always, casework.Head: always, Companion: always,
		casework.AdminIT: never,
	},
	Assist: {
		casework.Worker: team, casework.Supervisor: unit,
		Psychologist: team, Nurse: team, Therapist: team, Carer: team, Instructor: team, Companion: team,
		casework.AdminIT: never,
	},
	ReportOwnWork: {
		casework.Worker: always, casework.Supervisor: always, casework.Head: always, casework.FrontDesk: always,
		Psychologist: always, Nurse: always, Therapist: always, Carer: always, Instructor: always, Companion: always,
		casework.AdminIT: never,
	},
	casework.KeepLetters: {
		casework.Supervisor: always, casework.Head: always, Secretariat: always,
		casework.AdminIT: never,
	},
	Watch:         {casework.AdminIT: always, Watcher: always},
	AllowOffline:  {casework.Head: always},
	ChooseKeepers: {casework.Head: always},
	RunTraining:   {casework.Supervisor: always, casework.Head: always, casework.AdminIT: always},
	// An erasure takes two people of these roles; the use case checks that they differ.
	casework.Erase: {
		casework.Head: confirmed(balai), casework.DPO: confirmed(balai),
		casework.AdminIT: never,
	},
}

// endsWithHandover are the acts that are over here once a case was handed over: its content is for the balai
// that has the person now. What stays is FollowUp, and the sealed copy for those to whom the law
// gives more: the head takes it out (Export), the data protection officer for the person who asked,
// and in an emergency it opens for half an hour (BreakGlass).
var endsWithHandover = map[casework.Action]bool{casework.ReadCase: true, Assist: true}

// allow is the table as a function. What it does not know it denies.
func allow(role casework.Role, act casework.Action) permission { return permissions[act][role] }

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
var scopeFor = map[casework.Action]Scope{
	casework.Find:          ScopeRead,
	casework.ReadCase:      ScopeRead,
	casework.FollowUp:      ScopeRead,
	casework.Export:        ScopeRead,
	casework.BreakGlass:    ScopeRead,
	casework.ReadAudit:     ScopeRead,
	casework.ReadStatus:    ScopeRead,
	Watch:                  ScopeRead,
	ReportOwnWork:          ScopeRead,
	casework.Oversee:       ScopeRead,
	casework.Register:      ScopeWrite,
	casework.WriteCase:     ScopeWrite,
	casework.Assign:        ScopeWrite,
	casework.Entrust:       ScopeWrite,
	casework.SetDuty:       ScopeWrite,
	casework.Erase:         ScopeWrite,
	casework.AddToCase:     ScopeWrite,
	casework.Confirm:       ScopeWrite,
	casework.GrantSecrecy:  ScopeWrite,
	casework.Review:        ScopeWrite,
	casework.KeepPrivacy:   ScopeWrite,
	casework.ReadReport:    ScopeRead,
	ReadNational:           ScopeRead,
	casework.FeedRegister:  ScopeRead,
	casework.WriteReport:   ScopeWrite,
	casework.SignReport:    ScopeWrite,
	casework.PrepareImport: ScopeWrite,
	casework.Import:        ScopeWrite,
	casework.PrepareOffer:  ScopeHandoff,
	casework.Offer:         ScopeHandoff,
	casework.PrepareAnswer: ScopeHandoff,
	casework.Answer:        ScopeHandoff,
	casework.Arrive:        ScopeHandoff,
	casework.ManageUsers:   ScopeNode,
	casework.ManageNode:    ScopeNode,
	casework.LeaveGroup:    ScopeNode,
	casework.SetUp:         ScopeWrite,
	casework.KeepLetters:   ScopeWrite,
	ServeCounter:           ScopeWrite,
	AnswerRequests:         ScopeWrite,
	OpenPublicPort:         ScopeWrite,
	KeepPartnerAccounts:    ScopeWrite,
	RunWorkshop:            ScopeWrite,
	RunCourses:             ScopeWrite,
	Outreach:               ScopeWrite,
	Assist:                 ScopeWrite,
	AllowOffline:           ScopeWrite,
	ChooseKeepers:          ScopeWrite,
	RunTraining:            ScopeWrite,
}
