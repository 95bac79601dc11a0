package rpc

import (
	"cmp"
	"context"
	"time"

	"google.golang.org/protobuf/proto"

	"serasi/federation/federationpb"
)

// Ledger answers for the replicated ledger of this node. All methods may be called from
// many goroutines. An error may be a *NotLeader.
type Ledger interface {
	// Propose takes an entry to the log, if this node leads. A refusal by the
	// ledger is a result and not an error.
	Propose(ctx context.Context, caller Caller, entry []byte) (result []byte, err error)
	// ReadIndex confirms that this node still leads, and says how far a read
	// must wait.
	ReadIndex(ctx context.Context, caller Caller) (ReadIndex, error)
	// Fetch returns up to limit committed events, the first one numbered from.
	Fetch(ctx context.Context, caller Caller, from uint64, limit int) ([][]byte, error)
}

// ReadIndex is how far a strong read must wait.
type ReadIndex struct{ Term, Index, Event uint64 }

// A Position is how far a node has followed the ledger, its wall clock, and what
// program it runs. Older programs leave out what comes after Wall.
type Position struct {
	Event   uint64
	Hash    []byte // of the ledger at Event
	Wall    time.Time
	Term    uint64 // of the last entry in its raft log
	Entry   uint64 // that entry
	Version string // of the program

	Abstains bool // it gives no vote as it is; releases up to 0.6 do not say
}

// HandleLedger returns the handlers of the service Ledger.
func HandleLedger(l Ledger) []Handler {
	propose := func(ctx context.Context, caller Caller, r *federationpb.ProposeRequest) (proto.Message, error) {
		if n := len(r.GetEntry()); n == 0 || n > MaxEntry {
			return nil, Invalid.Because("an entry has 1 to %d bytes", MaxEntry)
		}
		result, err := l.Propose(ctx, caller, r.GetEntry())
		return &federationpb.ProposeResponse{Result: result}, err
	}
	readIndex := func(ctx context.Context, caller Caller, _ *federationpb.ReadIndexRequest) (proto.Message, error) {
		at, err := l.ReadIndex(ctx, caller)
		return &federationpb.ReadIndexResponse{Term: at.Term, Index: at.Index, Event: at.Event}, err
	}
	// It sends as many events as fit in a message; the caller asks again from where the answer ended.
	fetch := func(ctx context.Context, caller Caller, r *federationpb.FetchRequest) (proto.Message, error) {
		limit := cmp.Or(int(min(r.GetLimit(), maxEvents)), maxEvents)
		events, err := l.Fetch(ctx, caller, r.GetFrom(), limit)
		return &federationpb.FetchResponse{Events: events[:fitting(events, limit)]}, err
	}
	return []Handler{unary(LedgerPropose, propose), unary(LedgerReadIndex, readIndex), unary(LedgerFetch, fetch)}
}

// fitting counts how many of events fit in one message with their framing.
func fitting(events [][]byte, limit int) int {
	const framing = 8
	room := MaxEntry
	for i, e := range events {
		if room -= len(e) + framing; room < 0 || i == limit {
			return i
		}
	}
	return len(events)
}

// HandlePing returns the handler that says where this node stands. position must be quick.
func HandlePing(position func(context.Context) Position) Handler {
	return unary(StatusPing, func(ctx context.Context, _ Caller, _ *federationpb.PingRequest) (proto.Message, error) {
		at := position(ctx)
		return &federationpb.PingResponse{
			Event:         at.Event,
			Hash:          at.Hash,
			WallUnixMilli: at.Wall.UnixMilli(),
			Term:          at.Term,
			Entry:         at.Entry,
			Version:       at.Version,
			Abstains:      at.Abstains,
		}, nil
	})
}
