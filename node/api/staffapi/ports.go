package staffapi

import (
	"context"
	"io"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/platform/access"
)

// Access knows people and decides what needs no case.
type Access interface {
	Permissions
	Accounts
	Tokens
	SecondFactor
	Links
	Seconds
	Reviews
}

// Permissions decide about acts that concern no case.
type Permissions interface {
	// AllowMetrics returns nil if by may read /metrics. The error is Forbidden.
	AllowMetrics(ctx context.Context, by domain.Actor) error
	// NeedsStepUp reports whether a refusal would be lifted by signing in again.
	NeedsStepUp(err error) bool
}

// Accounts are the people of this balai.
type Accounts interface {
	// ClaimFirst makes the first account for whoever has the code from the
	// console. The error is Invalid, Forbidden or TooMany.
	ClaimFirst(ctx context.Context, code, login, password string) (User, error)
	// Users returns all accounts. Only admin IT may.
	Users(ctx context.Context, by domain.Actor) ([]User, error)
	// CreateUser makes an account. The error is Invalid, Conflict if the login
	// is taken, or Forbidden.
	CreateUser(ctx context.Context, by domain.Actor, in NewUser) (User, error)
	// ChangeUser edits an account that was read at version. A stale edit is a
	// Conflict with both versions.
	ChangeUser(ctx context.Context, by domain.Actor, id domain.UserID, version uint64, p UserPatch) (User, error)
	// SetPassword sets a password; old is needed for one's own.
	SetPassword(ctx context.Context, by domain.Actor, id domain.UserID, old, password string) error
	// DropSecondFactor takes a lost second factor off another's account.
	DropSecondFactor(ctx context.Context, by domain.Actor, id domain.UserID) error
}

// Tokens are what programs send to the API to identify themselves.
type Tokens interface {
	// Authenticate returns who a token belongs to. The error is Unknown.
	Authenticate(ctx context.Context, bearer string) (domain.Actor, error)
	// Issue makes a token for whoever proves to be somebody. The bearer is
	// given out this once. The error is Unknown, TooMany, or Invalid with the
	// fields of the token.
	Issue(ctx context.Context, who access.SignIn, in NewToken) (bearer string, t Token, err error)
	// Tokens returns the tokens of an account: one's own, or any for admin IT.
	Tokens(by domain.Actor, of domain.UserID) ([]Token, error)
	// RevokeToken ends a token for good; twice is once.
	RevokeToken(ctx context.Context, by domain.Actor, id string) error
}

// Ledger is the history that all balai share. It names nobody. Each method checks the permission.
type Ledger interface {
	// Events returns at most limit events with numbers from from on, oldest
	// first.
	Events(ctx context.Context, by domain.Actor, from uint64, limit int) ([]membership.Event, error)
	Head(ctx context.Context, by domain.Actor) (membership.Head, error)
}

// Members are the balai of the federation. What officers decide comes signed;
// the node only passes it on. Each method checks the permission.
type Members interface {
	Members(ctx context.Context, by domain.Actor) ([]membership.Member, error)
	// Invite lets one balai ask to join. The text is given out this once.
	Invite(ctx context.Context, by domain.Actor, code domain.BalaiCode, hours int) (membership.Invitation, error)
	// WithdrawInvitations makes this node refuse its unused invitations for a balai. The error is NotFound.
	WithdrawInvitations(ctx context.Context, by domain.Actor, code domain.BalaiCode) error
	// Realm is the federation as a whole.
	Realm(ctx context.Context, by domain.Actor) (membership.Realm, error)
	// NameOfficers takes names that officers' keys have signed. The error is Invalid.
	NameOfficers(ctx context.Context, by domain.Actor, signed []string) error
	// Estate is what a balai answers for. The error is NotFound.
	Estate(ctx context.Context, by domain.Actor, code domain.BalaiCode) (membership.Estate, error)
	// Motion returns what an officer signs to decide a matter as it stands now.
	// The error is NotFound, Conflict or Invalid.
	Motion(ctx context.Context, by domain.Actor, m membership.Matter) (membership.Motion, error)
	// Sign hands in one officer's signature, and does the act once there are
	// enough. The error is Invalid if the signature does not fit, Conflict if
	// the motion is no longer the one that was signed.
	Sign(ctx context.Context, by domain.Actor, m membership.Matter, s membership.Signature) (membership.Decision, error)
}

// Own is what this balai does about its own membership. Each asks for permission
// itself.
type Own interface {
	Membership(ctx context.Context, by domain.Actor) (membership.Membership, error)
	// Relocate tells the federation where others dial this node from now on. The
	// error is Invalid if nobody could, Conflict if it is so already.
	Relocate(ctx context.Context, by domain.Actor, address string) (membership.Membership, error)
	// Rotate replaces a key: sign, tls or seal. A new signing key makes the node
	// open again by itself once the ledger has it.
	Rotate(ctx context.Context, by domain.Actor, use string) (membership.Membership, error)
	// Leave ends the membership for good. The error is Conflict while this balai
	// answers for something, Invalid unless code is its own.
	Leave(ctx context.Context, by domain.Actor, code domain.BalaiCode) (membership.Membership, error)
	LedgerTime(ctx context.Context, by domain.Actor) (membership.LedgerTime, error)
	// ConfirmTime lets the only voter go on after a leap of its clock. The error is
	// Invalid unless that clock shows about now.
	ConfirmTime(ctx context.Context, by domain.Actor, now time.Time) (membership.LedgerTime, error)
}

// Node is the machine itself. Each method that takes an actor checks the permission.
type Node interface {
	Status(ctx context.Context, by domain.Actor) (Status, error)
	// Health is for a load balancer: quick, and without a secret in it.
	Health(ctx context.Context) Health
	// Checkup is the whole of what the node knows of its health.
	Checkup(ctx context.Context, by domain.Actor) (health.Checkup, error)
	// Watch is the whole federation as the node knows it. Watching says of which balai the caller is told when they
	// fall gravely ill.
	Watch(ctx context.Context, by domain.Actor) (health.ClusterHealth, error)
	Watching(ctx context.Context, by domain.Actor) (access.Watching, error)
	SetWatching(ctx context.Context, by domain.Actor, w access.Watching) (access.Watching, error)
	// Tail returns the last lines of the log, oldest first. They name nobody.
	Tail(ctx context.Context, by domain.Actor) ([]string, error)
	// VerifyTrail recomputes the chain of the audit trail, and records that it
	// was done.
	VerifyTrail(ctx context.Context, by domain.Actor) (lines uint64, head string, err error)
	// Footprint is what the node used since it started.
	Footprint(ctx context.Context, by domain.Actor) (health.Footprint, error)
	// Backups is what is kept on the node itself; BackUp adds one. The error of BackUp is Conflict before a
	// recovery key is known.
	Backups(ctx context.Context, by domain.Actor) (health.Backups, error)
	BackUp(ctx context.Context, by domain.Actor) error
	// SetBackupKey sets the recovery key, or asks a second person and reports that it waits.
	SetBackupKey(ctx context.Context, by domain.Actor, recipient string) (waits bool, err error)
	// ExportBackup returns a function that writes an age file and its audit line. An empty recipient means the
	// node's own recovery key. An error before the first byte is one of the kinds.
	ExportBackup(ctx context.Context, by domain.Actor, recipient string) (write func(io.Writer) error, err error)
}

// Trail is the audit trail.
type Trail interface {
	// Lines returns a page of the lines that by may see, newest first, and
	// records the look.
	Lines(ctx context.Context, by domain.Actor, f LineFilter, cursor string, limit int) (domain.Page[domain.AuditEntry], error)
}
