// Package peer gives features their view of calls between balai: who is calling, how to fetch something from another
// member, and how much each member may still store here.
//
// The table of calls, with who may ask, size limits and costs, is in federation/rpc.
package peer

import (
	"context"

	"serasi/node/domain"
)

// A Caller is the member at the other end of a call, as the port has checked it. Strangers, suspended
// members and replaced machines never reach a feature.
type Caller struct {
	Balai domain.BalaiCode
	// Incarnation is the caller's raft id in hex. It is empty for a release that does not state it.
	Incarnation string
	// MayAct is false while the ledger here does not list that incarnation yet, as during a restore.
	// Of the features, only backup peers get calls from such a caller.
	MayAct bool
}

// A Call names a call that fetches a small thing by its name.
type Call string

// The calls, as they stand in serasi.proto.
const (
	CustodyWitness    Call = "Custody/Witness"    // name: the handle of a case
	TracingEvaluation Call = "Tracing/Evaluation" // name: the id of a question
	Months            Call = "Months/Fetch"       // name: nothing, a month, or a month and the id of a report
	Circulars         Call = "Circulars/Fetch"    // name: the checksum of a list or file
	Releases          Call = "Releases/Fetch"     // name: the checksum of a list, or the name of a piece
)

// A Handler answers one Call. The error is NotFound if this node has nothing of that name.
type Handler func(ctx context.Context, from Caller, name string) ([]byte, error)

// A Fetcher asks the Handler of another member.
type Fetcher interface {
	// Fetch returns the answer from offset on, within the size limit of the call. With an error it
	// returns what had arrived by then.
	Fetch(ctx context.Context, from domain.BalaiCode, call Call, name string, offset int64) ([]byte, error)
}

// ErrNotFound is the answer of a Handler to a name that it does not know.
var ErrNotFound = domain.NotFound.Because("there is no such record")
