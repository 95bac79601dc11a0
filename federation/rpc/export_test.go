package rpc

import (
	"context"
	"crypto/ed25519"
	"errors"
	"io"
	"time"

	"google.golang.org/protobuf/proto"

	"serasi/federation/federationpb"
)

// What the tests of the wire formats need from inside.

// OneTimeKey is the secret key of an invitation.
func OneTimeKey(i Invitation) ed25519.PrivateKey { return i.oneTimeKey() }

// RecodeJoin decodes a request to join and encodes it again.
func RecodeJoin(b []byte) ([]byte, error) {
	m, err := decodeJoin(b)
	return m.encode(), err
}

// RecodeReply does the same for the answer.
func RecodeReply(b []byte) ([]byte, error) {
	j, err := decodeReply(b)
	return j.encode(), err
}

// EncodeReply is the answer on the wire.
func EncodeReply(j JoinReply) []byte { return j.encode() }

// Tries counts tries against a clock of the test's own.
type Tries struct{ t *tries }

// NewTries allows limit tries an hour.
func NewTries(limit int, now func() time.Time) Tries { return Tries{newTries(limit, time.Hour, now)} }

// Try takes a try, if there is one.
func (t Tries) Try(source string) bool {
	if t.t.spent(source) {
		return false
	}
	t.t.count(source)
	return true
}

// Sources is how many sources are remembered.
func (t Tries) Sources() int { return len(t.t.at) }

// Table returns the name of each call, and how many bytes its request may have.
func Table() map[Name]int64 {
	all := map[Name]int64{}
	for name, r := range calls {
		all[name] = r.maxRequest
	}
	return all
}

// Send makes a call with any request, and reads the answer to its end.
func (c *Client) Send(ctx context.Context, node string, call Name, request proto.Message) error {
	stream, err := c.stream(ctx, node, call)
	if err != nil {
		return err
	}
	_, _ = stream.SendMsg(request), stream.CloseSend() // reading tells
	for err == nil {
		err = stream.RecvMsg(new(federationpb.TellResponse))
	}
	if errors.Is(err, io.EOF) {
		return nil
	}
	return c.failure(node, err)
}

// StateNoIncarnation makes c call as releases up to 0.3 do.
func (c *Client) StateNoIncarnation() { c.incarnation = "" }
