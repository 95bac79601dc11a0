package api

import (
	"serasi/node/access"
	"serasi/node/casework"
)

// Short names for the types of accounts.
type (
	User      = casework.User
	NewUser   = access.NewUser
	UserPatch = access.UserPatch
	NewToken  = access.NewToken
	Token     = access.Token
)

// A LineFilter picks lines of the audit trail; its zero value picks all.
type LineFilter struct {
	Case casework.CaseID
	User casework.UserID
}
