// Package batch applies one action to many cases, by calling the use case of a single case for each.
//
// [Service.Preview] freezes the selection and tries each case in a transaction that is rolled back.
// [Service.Start] then runs one transaction for each case. A writehook.Hook marks the case as done in that same
// transaction, so neither a repeated request nor a restart does it twice. [Service.Undo] works the same way.
//
// A referral is one letter for a group, which package handoff sends in one transaction. It is only previewed here.
//
// To add an action, list it in actions.go, give it a field in [BatchInput], and write its operation in operations.go.
package batch
