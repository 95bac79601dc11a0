package access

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
