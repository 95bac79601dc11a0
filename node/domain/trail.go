package domain

// The outcomes of an AuditEntry.
const (
	Done   = "done"
	Denied = "denied" // the permission table, a wrong password, a spent code
)

// Did is the line of the audit trail that says that by did act. The trail fills
// in the time, the number and the hashes.
func (by Actor) Did(act Action, what string) AuditEntry {
	line := AuditEntry{User: by.User, Name: by.Name, Via: by.Via, Token: by.Token, Act: string(act), What: what, Outcome: Done}
	if len(by.Roles) > 0 {
		line.Role = by.Roles[0]
	}
	return line
}

// Authorizer decides who may do what. access.Authorizer is one.
type Authorizer interface {
	// Check returns nil if by may do act on c; a nil c is no case in
	// particular. Secrecy groups narrow it. The error is Forbidden or Unknown.
	// Check only decides: it writes nothing.
	Check(tx Tx, by Actor, act Action, c *Case) error
}

// AuditTrail is the audit trail. access.AuditTrail is one.
type AuditTrail interface {
	// Record appends a line in the same transaction as what it tells of.
	Record(tx Tx, line AuditEntry) error
}
