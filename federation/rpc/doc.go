// Package rpc implements the gRPC client and server between nodes, for ledger proposals, consistent reads,
// missing events and encrypted case files. Serve answers, Client asks. It also holds the join protocol, which
// newcomers speak before they are members: Invitation, Newcomer and ServeJoin.
//
// The package carries bytes and says who sent them. calls.go is the table of all
// calls, caller.go checks who is calling, and released.go translates for earlier
// releases. What a command, an entry or a case is, only the handlers know.
package rpc
