// Package caseload implements case management for one balai: opening, finding, editing and closing cases, their
// notes, documents and consents, and the changes that a transfer makes.
//
// One use case is one transaction of a domain.GuardedTx, written with its
// line in the audit trail. What is read is given out only once that line is
// durable; a denial is a line too. The feature does not know how rows are stored,
// how names are searched, who decides about permissions, or what a ledger is:
// it meets those through the small interfaces of Config.
//
// DESIGN.md follows a save, an undo and a row from another balai through the files, and says who may change whose row.
// Read it before you change retract*.go, removal*.go, version*.go, ownership.go, takeover*.go or a merge.
//
// Read cases.go and casetx.go first, then open.go and edit.go. Care (care*.go)
// follows the same pattern. custody.go, packet.go and adopt.go
// serve node/referrals/handoff. Subjects such as forms, drafts and numbers have packages of
// their own below this one; casefile.go is how they write to a case.
package caseload
