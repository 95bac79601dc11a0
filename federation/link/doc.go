// Package link is the transport between balai: one TLS 1.3 port that multiplexes gRPC, raft, gossip and join
// requests by ALPN, with relays for nodes behind NAT. Most callers want Listen, Endpoint.Listener and Endpoint.Dial.
//
// There is no certificate authority. A node is its Ed25519 key; a self-signed certificate
// without an end date only carries that key through TLS. Only the Registry says which keys
// belong to members, and never a name, an address or a date. The registry is fed from the
// ledger, and what it takes away ends at once: handshakes fail and open connections are
// cut.
//
// A member that nobody can dial keeps control connections to two members that can be dialled, its relays. When somebody
// calls it, the relay asks it to dial back, and joins the two TCP connections. The usual TLS handshake then runs from end
// to end, so the relay cannot read the traffic. paths.go chooses between direct and relayed paths, control.go is the relayed
// member's side, and relay.go is the relay's side.
//
// The package knows nothing of gRPC, raft, gossip or the ledger. It establishes who is calling, and does not decide what
// the caller may do.
package link

// The protocols of the port as they stand in ALPN. A connection speaks exactly
// one, and a dialler offers exactly one.
const (
	GRPC   = "h2"
	Raft   = "serasi-raft/1"
	Gossip = "serasi-gossip/1"
	// Join is for those who are not members yet. Any key gets in, and reaches
	// nothing else.
	Join = "serasi-join/1"

	// Carry and Guest ask something of a relay, for a member and for a newcomer. The
	// port answers them itself. Releases that do not carry refuse both.
	Carry = "serasi-carry/1"
	Guest = "serasi-guest/1"
	// Visit waits at a relay for a stranger who wants the public pages of the caller: see passage.go.
	Visit = "serasi-visit/1"
	// Former is for a machine whose keys were replaced. Any key gets in, and one that was a member's learns why.
	Former = "serasi-former/1"
)

var protocols = []string{GRPC, Raft, Gossip, Join, Carry, Guest, Visit, Former}

// forStrangers reports whether any key gets in by a protocol.
func forStrangers(proto string) bool { return proto == Join || proto == Guest || proto == Former }
