// Package access implements authentication, authorization and the audit log. It holds the accounts and API
// tokens of one balai, the one permission table that pages, REST and the command line all obey, and the trail of
// who did what.
//
// Authorizer decides, AuditTrail records, Accounts knows people, and Sessions their browsers.
// After a restore all access is suspended until its review: see suspension.go.
// Most callers need Accounts.Authenticate for each request and
// Authorizer.Check in each use case.
//
// The package knows cases only as far as a decision needs: who leads one, which
// unit has it, which secrecy groups it is in. It does not know pages, routes,
// the ledger or other balai: federation officers are keys, not roles. Default
// is to deny.
package access
