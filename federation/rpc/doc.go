// Package rpc is what nodes ask of each other over the port: proposals for the
// leader, strong reads, missing events, sealed packets, a ping. Serve answers,
// Client asks. It also holds the join protocol, which newcomers speak before
// they are members: Invitation, Newcomer and ServeJoin.
//
// The package carries bytes and says who sent them. calls.go is the table of all
// calls, caller.go checks who is calling, and released.go translates for earlier
// releases. What a command, an entry or a case is, only the handlers know.
package rpc
