package link

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
)

// A relayRequest is the one thing that a connection of Carry or Guest asks. Where it is granted
// a bare connection, both ends leave their TLS behind, and each is silent until the other
// has read all: see Conn.bare.
type relayRequest struct {
	want   byte
	to     string // wantCall: the member that is wanted
	onward bool   // wantCall: the relay may ask the relays of that member
	ticket uint64 // wantAnswer: of the request to dial back; wantCall: flags, which releases up to 0.7 ignore
	port   uint16 // wantTrial: at which the newcomer listens
	proof  []byte // of a newcomer: that it was invited; of a relay that passes a call on: the code of the caller
}

const (
	relayRequestVersion = 1
	maxRelayRequest     = 512 // bytes
)

// What is asked. The numbers are on the wire.
const (
	wantControl byte = 1 // keep this connection, and ask me on it to dial back when somebody wants me
	wantCall    byte = 2 // connect me to a member, which may be you
	wantAnswer  byte = 3 // you asked me to dial back; there is no verdict
	wantTrial   byte = 4 // dial me, and say where you found me
)

// bulkFlag asks the relay to let a call give way to other traffic. The number is on the wire.
const bulkFlag = 1

func (p relayRequest) encode() []byte {
	b := []byte{relayRequestVersion, p.want, 0, byte(len(p.to))}
	if p.onward {
		b[2] = 1
	}
	b = binary.BigEndian.AppendUint64(append(b, p.to...), p.ticket)
	b = binary.BigEndian.AppendUint16(b, p.port)
	return append(binary.BigEndian.AppendUint32(b, uint32(len(p.proof))), p.proof...)
}

// parseRelayRequest reads what encode wrote, and nothing else.
func parseRelayRequest(b []byte) (relayRequest, error) {
	r := Decoder{Rest: b}
	version, want, onward := r.Byte(), r.Byte(), r.Byte()
	p := relayRequest{want: want, onward: onward == 1, to: r.Short(), ticket: r.Uint64(), port: r.Uint16(), proof: r.Long()}
	isWellFormed := r.Done() && version == relayRequestVersion && onward <= 1
	isKnown := wantControl <= want && want <= wantTrial
	callsNobody := want == wantCall && CheckID(p.to) != nil
	isValid := isWellFormed && isKnown && !callsNobody
	if !isValid {
		return relayRequest{}, errors.New("the plea to a carrier is malformed")
	}
	return p, nil
}

func writeRelayRequest(w io.Writer, p relayRequest) error {
	b := p.encode()
	_, err := w.Write(append(binary.BigEndian.AppendUint16(nil, uint16(len(b))), b...))
	return err
}

func readRelayRequest(r io.Reader) (relayRequest, error) {
	var size [2]byte
	if _, err := io.ReadFull(r, size[:]); err != nil {
		return relayRequest{}, err
	}
	b := make([]byte, min(binary.BigEndian.Uint16(size[:]), maxRelayRequest))
	if _, err := io.ReadFull(r, b); err != nil {
		return relayRequest{}, err
	}
	return parseRelayRequest(b)
}

// A Refusal is why a relay does not do what it was asked. The numbers are on the wire.
type Refusal byte

const granted = 0

// The refusals.
const (
	ErrNotCarrying Refusal = 1 // its operator said no, or nobody can dial it either
	ErrOverLimit   Refusal = 2
	ErrNoPath      Refusal = 3 // it does not reach that member
	ErrNotInvited  Refusal = 4
)

func (r Refusal) Error() string {
	switch r {
	case ErrNotCarrying:
		return "it does not carry"
	case ErrOverLimit:
		return "it has carried all that its limits allow"
	case ErrNoPath:
		return "it does not reach that balai either"
	case ErrNotInvited:
		return "it does not know the invitation"
	}
	return fmt.Sprintf("it refuses, for reason %d", byte(r))
}

// ask sends a request on c and waits for the verdict. After an error c is closed.
func ask(ctx context.Context, c *Conn, p relayRequest) error {
	return within(ctx, c, func() error {
		var verdict [1]byte
		if err := writeRelayRequest(c, p); err != nil {
			return err
		}
		if _, err := io.ReadFull(c, verdict[:]); err != nil || verdict[0] == granted {
			return err
		}
		return Refusal(verdict[0])
	})
}

// callThrough returns a bare connection to the member that a request names, from a relay.
func (e *Endpoint) callThrough(ctx context.Context, relay string, call relayRequest, answered func()) (net.Conn, error) {
	c, err := e.dialDirect(ctx, relay, Carry)
	if err != nil {
		// Not wrapped: a relay's machine that refuses says nothing of the member's.
		return nil, errors.New("reach the carrier " + relay + ": " + err.Error())
	}
	answered()
	if IsBulk(ctx) {
		call.ticket |= bulkFlag
	}
	if err := ask(ctx, c, call); err != nil {
		return nil, fmt.Errorf("carrier %s: %w", relay, err)
	}
	return c.bare(), nil
}
