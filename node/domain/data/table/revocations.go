package table

// A Revocation is what the rows of a table can take away. A restore must not bring that back: see package
// revocation. The words are stored and travel.
type Revocation string

// The kinds of revocation.
const (
	Erasure       Revocation = "erasure"
	Withdrawal    Revocation = "withdrawal" // of a consent
	Restriction   Revocation = "restriction"
	Secrecy       Revocation = "secrecy"
	EndedAccess   Revocation = "ended access"
	ContactBan    Revocation = "contact ban" // also a reporter who must stay unnamed
	TracingOptOut Revocation = "tracing opt-out"
	Retraction    Revocation = "retraction"   // of an entry that was entered in error
	Notification  Revocation = "notification" // who must still be told of one of the others

	// NoRevocation is for a table whose rows take nothing away. A table about people must say so.
	NoRevocation Revocation = "none"
)

// LostAccess says who has lost access to a case through a change of its lead, its unit or its confidentiality groups.
var LostAccess = ofCase("lost access", aboutThisBalai, aboutCase, revokes(EndedAccess))

// Revokes returns what the rows of t can revoke. It is NoRevocation for a table that is not declared.
func (t Name) Revokes() Revocation {
	if d := declared[t]; d != nil && d.Revokes != "" {
		return d.Revokes
	}
	return NoRevocation
}

func revokes(kind Revocation) func(*Table) { return func(t *Table) { t.Revokes = kind } }
func revokesNothing(t *Table)              { t.Revokes = NoRevocation }
