// Package rpc implements the gRPC client and server between nodes, for ledger proposals, consistent reads,
// missing events and encrypted case files. Serve answers, Client asks. It also holds the join protocol, which
// newcomers speak before they are members: Invitation, Newcomer and ServeJoin.
//
// The package carries bytes and says who sent them. calls.go is the table of all
// calls, and caller.go checks who is calling. What a command, an entry or a case is, only the handlers know.
package rpc
