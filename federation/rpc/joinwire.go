package rpc

import (
	"crypto/ed25519"
	"encoding/binary"
	"errors"

	"serasi/federation/link"
)

const (
	joinVersion     = 1
	joinLabel       = "EXPORTER-SERASI-join-v1"  // of the TLS exporter
	guestLabel      = "EXPORTER-SERASI-guest-v1" // the same, towards a relay
	joinDomain      = "SERASI join v1\x00"
	maxJoinEntry    = 64 << 10 // bytes
	maxJoinRequest  = maxJoinEntry + 1<<10
	maxJoinReply    = 4 << 20 // a registry of a thousand members has about half a megabyte
	maxJoinPeers    = 4096
	maxCertsAPeer   = 4
	maxReasonLength = 200
)

// What a newcomer asks. The numbers are on the wire.
const (
	wantAsk      byte = 1
	wantProgress byte = 2
)

// joinMessage is what a newcomer sends.
type joinMessage struct {
	want       byte
	federation [32]byte
	invitation [ed25519.PublicKeySize]byte
	code       string
	entry      []byte
	signature  []byte // of joinDomain, the connection's exporter, and all above
}

func (m joinMessage) body() []byte {
	b := append([]byte{joinVersion, m.want}, m.federation[:]...)
	b = append(b, m.invitation[:]...)
	return putLong(putShort(b, m.code), m.entry)
}

func joinSigned(exporter, body []byte) []byte {
	return append(append([]byte(joinDomain), exporter...), body...)
}

func (m joinMessage) encode() []byte { return append(m.body(), m.signature...) }

// decodeJoin reads a message and checks its form. The signature is checked by
// verify, because that needs the connection.
func decodeJoin(b []byte) (joinMessage, error) {
	r := link.Decoder{Rest: b}
	var m joinMessage
	version := r.Byte()
	m.want = r.Byte()
	copy(m.federation[:], r.Take(len(m.federation)))
	copy(m.invitation[:], r.Take(len(m.invitation)))
	m.code = r.Short()
	m.entry = r.Long()
	m.signature = r.Take(ed25519.SignatureSize)
	switch {
	case !r.Done() || version != joinVersion || link.CheckID(m.code) != nil || len(m.entry) > maxJoinEntry,
		m.want != wantAsk && m.want != wantProgress,
		(m.want == wantAsk) != (len(m.entry) > 0):
		return joinMessage{}, Invalid.Because("the request to join is malformed")
	}
	return m, nil
}

func (m joinMessage) verify(exporter []byte) bool {
	return ed25519.Verify(m.invitation[:], joinSigned(exporter, m.body()), m.signature)
}

// JoinState is how a request to join stands. The numbers are on the wire.
type JoinState byte

// The states of a request.
const (
	JoinWaiting  JoinState = 1 // officers still have to approve
	JoinAdmitted JoinState = 2 // a member now; the reply lists the others

	joinRefused JoinState = 3 // errors, for the caller
	joinTooMany JoinState = 4
	joinLater   JoinState = 5
)

// JoinReply is what a newcomer is told.
type JoinReply struct {
	State    JoinState
	Genesis  [32]byte    // hash of the ledger's genesis, to verify the ledger from
	Approved int         // officers who have approved, at most 255
	Needed   int         // officers who must approve, at most 255
	Peers    []link.Peer // once admitted: the active members

	reason string // of a refusal
}

// check says whether j can be encoded and is an answer that a gate may give.
func (j JoinReply) check() error {
	const maxByte = 255
	ok := (j.State == JoinWaiting || j.State == JoinAdmitted) && len(j.Peers) <= maxJoinPeers &&
		j.Approved >= 0 && j.Approved <= maxByte && j.Needed >= 0 && j.Needed <= maxByte
	for _, p := range j.Peers {
		ok = ok && link.CheckID(p.ID) == nil && len(p.Addr) <= maxByte && len(p.RaftID) <= maxByte && len(p.Certs) <= maxCertsAPeer
	}
	if !ok {
		return errors.New("the gate's answer is not one that newcomers understand")
	}
	return nil
}

func (j JoinReply) encode() []byte {
	b := append([]byte{joinVersion, byte(j.State)}, j.Genesis[:]...)
	b = append(b, byte(j.Approved), byte(j.Needed))
	b = putShort(b, j.reason)
	b = binary.BigEndian.AppendUint16(b, uint16(len(j.Peers)))
	for _, p := range j.Peers {
		b = putShort(putShort(putShort(b, p.ID), p.Addr), p.RaftID)
		voter := byte(0)
		if p.Voter {
			voter = 1
		}
		b = append(b, voter, byte(len(p.Certs)))
		for _, der := range p.Certs {
			b = putLong(b, der)
		}
	}
	return b
}

func decodeReply(b []byte) (JoinReply, error) {
	r := link.Decoder{Rest: b}
	var j JoinReply
	version := r.Byte()
	j.State = JoinState(r.Byte())
	copy(j.Genesis[:], r.Take(len(j.Genesis)))
	j.Approved, j.Needed = int(r.Byte()), int(r.Byte())
	j.reason = r.Short()
	n := int(r.Uint16())
	for range min(n, maxJoinPeers+1) {
		if r.Fault {
			break
		}
		p := link.Peer{ID: r.Short(), Addr: r.Short(), RaftID: r.Short(), Voter: flag(&r), Active: true}
		for range min(int(r.Byte()), maxCertsAPeer+1) {
			p.Certs = append(p.Certs, r.Long())
		}
		if len(p.Certs) > maxCertsAPeer || link.CheckID(p.ID) != nil {
			r.Fault = true
		}
		j.Peers = append(j.Peers, p)
	}
	if !r.Done() || version != joinVersion || n > maxJoinPeers || j.State < JoinWaiting || j.State > joinLater || len(j.reason) > maxReasonLength {
		return JoinReply{}, Invalid.Because("the answer to the request to join is malformed")
	}
	return j, nil
}
