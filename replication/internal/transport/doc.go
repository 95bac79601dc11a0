// Package transport carries Raft's calls between nodes, and checks each call and answer, because Raft trusts all peers.
//
// A connection begins with the caller's position (handshake.go). An incoming call (inbound.go) reaches Raft only if its
// commands are signed (verify.go), its sender (senders.go) and content (guard.go) are allowed, and this node may
// answer it (permissions.go). The answer to an outgoing call (outbound.go) counts only if the intended instance gave
// it and has forgotten nothing (answers.go). The other files adapt calls and snapshots to slow and unreliable connections.
package transport
