package rpc

import (
	"context"

	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/peer"

	"serasi/federation/link"
)

// Standing is how an incarnation of an active member stands in the ledger of this node.
type Standing int

// The standings, from the least trusted.
const (
	Former  Standing = iota // a later incarnation has replaced it
	Pending                 // not listed: it is being restored, or the ledger here lags
	Current
)

// A Caller is an active member, proven by the key of its connection.
type Caller struct {
	Member      string // balai code
	Incarnation string // raft id in hex; empty if its release does not state it
	MayAct      bool   // it is the current incarnation
}

// The metadata of each call.
const (
	fromHeader = "serasi-from" // the caller's incarnation
	toHeader   = "serasi-to"   // the incarnation that it expects to reach
	bulkHeader = "serasi-bulk" // present if the connection is for bulk data
)

// unlisted is the raft id of a member that has no incarnation in the ledger.
const unlisted = "0000000000000000"

// Incarnations judges the incarnations of members by the ledger. Its methods must be quick.
type Incarnations interface {
	// Own is the incarnation of this node.
	Own() string
	Standing(member, incarnation string) Standing
	// CatchUp is a hint that the ledger here may lag.
	CatchUp()
}

// identify returns the connection of a call if its key is an active member's now.
func (s *Server) identify(ctx context.Context) (*link.Conn, error) {
	p, ok := peer.FromContext(ctx)
	if !ok {
		return nil, Forbidden.Because("the caller is unknown")
	}
	who, ok := p.AuthInfo.(portAuthInfo)
	if !ok {
		return nil, Forbidden.Because("the caller is unknown")
	}
	member, err := s.cfg.Endpoint.Registry().Identify(who.conn.ConnectionState())
	if err != nil || member.ID != who.conn.Peer() {
		return nil, Forbidden.Because("the caller is no active member")
	}
	return who.conn, nil
}

// admit is the one check of who is calling.
func (s *Server) admit(ctx context.Context, r callPolicy) (Caller, error) {
	conn, err := s.identify(ctx)
	if err != nil {
		return Caller{}, err
	}
	caller := Caller{Member: conn.Peer(), Incarnation: header(ctx, fromHeader)}
	if header(ctx, bulkHeader) != "" {
		conn.SetBulk()
	}
	standing := s.standingOf(caller)
	if standing == Current && s.meansSuccessor(header(ctx, toHeader)) {
		standing = Pending
	}
	caller.MayAct = standing == Current
	switch {
	case standing >= r.least:
		return caller, nil
	case standing == Former:
		return caller, Replaced.Because("you were replaced")
	}
	s.cfg.Incarnations.CatchUp()
	return caller, Unavailable.Because("the ledger here does not list both incarnations of this call yet")
}

func (s *Server) standingOf(caller Caller) Standing {
	if s.cfg.Incarnations == nil {
		return Current
	}
	return s.cfg.Incarnations.Standing(caller.Member, caller.Incarnation)
}

// meansSuccessor reports whether a caller expects an incarnation of this balai that this node has not
// heard of. An old machine at the balai's address must not take what is meant for the new one.
func (s *Server) meansSuccessor(expected string) bool {
	known := s.cfg.Incarnations
	if known == nil || expected == "" || expected == unlisted || expected == known.Own() {
		return false
	}
	return known.Standing(s.cfg.Endpoint.Self(), expected) != Former
}

func header(ctx context.Context, name string) string {
	if values := metadata.ValueFromIncomingContext(ctx, name); len(values) > 0 {
		return values[0]
	}
	return ""
}
