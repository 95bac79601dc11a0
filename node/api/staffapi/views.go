package staffapi

import (
	"serasi/node/domain"
	"serasi/node/platform/access"
)

// Short names for the types of accounts.
type (
	User      = domain.User
	NewUser   = access.NewUser
	UserPatch = access.UserPatch
	NewToken  = access.NewToken
	Token     = access.Token
)

// A LineFilter picks lines of the audit trail; its zero value picks all.
type LineFilter struct {
	Case domain.CaseID
	User domain.UserID
}
