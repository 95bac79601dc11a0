package rpc

import (
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"errors"
	"slices"
	"strings"

	"serasi/federation/link"
)

// Releases up to fab82646 state no incarnation, and send several calls through Packets.Fetch and
// Inquiries.Tell, told apart by the shape of the request. Only this file knows those shapes.

// standingOfEarlierRelease judges a caller that states no incarnation. It passes for the current one, unless
// that is connected at the same time. A node that goes back to an earlier release closes its connections first.
func (s *Server) standingOfEarlierRelease(member string) Standing {
	if conn, known := s.current.Load(member); known && conn.(*link.Conn).IsOpen() {
		return Pending
	}
	return Current
}

// orReleased makes a call, or its released form if node does not know it. That is remembered until
// node is dialled again, because an upgrade ends the connection.
func (c *Client) orReleased(node string, call, released func() error) error {
	if _, earlier := c.earlier.Load(node); !earlier {
		if err := call(); !errors.Is(err, errNoSuchCall) {
			return err
		}
		c.earlier.Store(node, true)
	}
	return released()
}

// The names in Packets.Fetch are hex. That of a part of a case file has 32, 34 or 66 digits.
const (
	custodyPrefix = "637573746f6479" // "custody"
	tracingPrefix = "747261636521"   // "trace!"
	monthsPrefix  = "6e61733a"       // "nas:"

	idDigits       = 32
	checksumDigits = 64
	monthChars     = len("2026-01")
	reportIDChars  = 20
)

func toReleasedName(call Name, name string) string {
	switch call {
	case CustodyWitness:
		return custodyPrefix + name
	case TracingEvaluation:
		return tracingPrefix + name
	case MonthsFetch:
		return monthsPrefix + hex.EncodeToString([]byte(name))
	}
	return name
}

// fromReleasedName returns the calls that a name in Packets.Fetch may mean; none for a part of a case file.
func fromReleasedName(released string) (meant []Name, name string) {
	if id, found := strings.CutPrefix(released, custodyPrefix); found && len(id) == idDigits {
		return []Name{CustodyWitness}, id
	}
	if id, found := strings.CutPrefix(released, tracingPrefix); found && len(id) == idDigits {
		return []Name{TracingEvaluation}, id
	}
	if rest, found := strings.CutPrefix(released, monthsPrefix); found {
		plain, err := hex.DecodeString(rest)
		if err == nil && slices.Contains([]int{0, monthChars, monthChars + reportIDChars}, len(plain)) {
			return []Name{MonthsFetch}, string(plain)
		}
	}
	if len(released) == checksumDigits {
		return []Name{CircularsFetch, ReleasesFetch}, released
	}
	return nil, released
}

// sendReleased answers by the first of the calls that has the name, at the cost of that call.
func (x *exchange) sendReleased(meant []Name, name string, offset uint64) error {
	for _, h := range x.server.cfg.Handlers {
		if !slices.Contains(meant, h.name) {
			continue
		}
		err := x.server.withinBudget(x.caller, calls[h.name], func() error { return x.sendPacket(h.open, name, offset) })
		if !errors.Is(err, NotFound) {
			return err
		}
	}
	return NotFound.Because("this node has nothing of that name")
}

// The kinds of message that Inquiries.Tell carries without an envelope.
const (
	kindLateNotice = "late notice"
	kindPlace      = "place"
)

type envelope struct {
	ID   string          `json:"courier"`
	Kind string          `json:"kind"`
	Body json.RawMessage `json:"body"`
}

func toReleasedMessage(text []byte) []byte {
	var e envelope
	if json.Unmarshal(text, &e) == nil && (e.Kind == kindLateNotice || e.Kind == kindPlace) {
		return e.Body
	}
	return text
}

// fromReleasedMessage puts a bare message into an envelope. Both bare kinds may be received twice,
// and the same text can be news, so each gets a new id.
func fromReleasedMessage(text []byte) ([]byte, error) {
	var shape struct {
		Envelope string `json:"courier"`
		Late     string `json:"late"`
		Question string `json:"id"`
	}
	err := json.Unmarshal(text, &shape)
	e := envelope{Body: text}
	switch {
	case err != nil || shape.Envelope+shape.Late+shape.Question == "":
		return nil, Invalid.Because("this node does not know this kind of message")
	case shape.Envelope != "":
		return text, nil
	case shape.Late != "":
		e.Kind = kindLateNotice
	default:
		e.Kind = kindPlace
	}
	id := make([]byte, idDigits/2)
	_, _ = rand.Read(id) // never fails
	e.ID = hex.EncodeToString(id)
	return json.Marshal(e)
}
