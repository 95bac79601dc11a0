package link

import (
	"bytes"
	"crypto/sha256"
	"crypto/tls"
	"slices"
	"time"
)

// When the only member that can be dialled is lost, the others reach neither each other nor its replacement,
// and so cannot admit it. The replacement therefore first runs a stand-in: a port at the lost member's
// address that only relays.
//
// A stand-in is not authenticated. Its key follows from the id of the federation, which is no secret. That is
// enough for a relay, because members prove their keys to each other through it. A member accepts this key
// only when it dials that address itself, only for the Carry protocol, and only if it has no other relay.

// standInIdentity returns the key with which a stand-in for the member called id answers.
func standInIdentity(federation [32]byte, id string) (Identity, error) {
	seed := sha256.Sum256(slices.Concat([]byte("SERASI stand-in v1\x00"), federation[:], []byte(id)))
	return NewIdentity(id, bytes.NewReader(seed[:]))
}

// serverIdentity is the key that the port shows to those who dial it.
func (e *Endpoint) serverIdentity() Identity {
	if e.standIn != nil {
		return *e.standIn
	}
	return *e.self.Load()
}

// needsStandIn reports whether this port would take a stand-in for the member called id as its relay.
func (e *Endpoint) needsStandIn(id string) bool {
	l := &e.controls
	l.mu.Lock()
	defer l.mu.Unlock()
	if held := l.held[id]; held != nil {
		return held.standInFor != ""
	}
	return l.wanted && len(l.held) == 0 && e.federation != [32]byte{}
}

// allowStandIn lets the handshake of c also succeed with a stand-in for the member called id.
func (e *Endpoint) allowStandIn(conf *tls.Config, c *Conn, id string) {
	standIn, err := standInIdentity(e.federation, id)
	if err != nil {
		return // no member has such a code
	}
	conf.RootCAs = conf.RootCAs.Clone()
	conf.RootCAs.AddCert(standIn.leaf)
	verifyMember := conf.VerifyConnection
	conf.VerifyConnection = func(cs tls.ConnectionState) error {
		if cs.NegotiatedProtocol != Carry || len(cs.PeerCertificates) != 1 || keyOf(cs.PeerCertificates[0]) != standIn.Key() {
			return verifyMember(cs)
		}
		c.standInFor = id
		return nil
	}
}

// PinnedRegistry returns a registry of members of which only the keys are known, as from an invitation.
func PinnedRegistry(members []Host) (*Registry, error) {
	r := NewRegistry()
	for _, m := range members {
		root, err := pinned(m.ID, m.Pin)
		if err != nil {
			return nil, err
		}
		r.pool.AddCert(root)
		r.byID[m.ID] = Peer{ID: m.ID, Active: true}
		r.byKey[m.Pin] = m.ID
	}
	r.active = activeByCode(r.byID)
	return r, nil
}

// endBackoff lets the next dial of every member ask the relays again.
func (r *routes) endBackoff() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for id, one := range r.all {
		one.failures, one.backoffUntil = 0, time.Time{}
		r.all[id] = one
	}
}

// RelaysFor reports whether the member called id uses this port as its relay.
func (e *Endpoint) RelaysFor(id string) bool { return e.relayServer.controlConnOf(id) != nil }
