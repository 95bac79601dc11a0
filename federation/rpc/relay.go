package rpc

import (
	"context"
	"errors"
	"io"
	"slices"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"serasi/federation/federationpb"
)

const relayPiece = 256 << 10 // bytes

// HandleRelay returns the handler of calls that a partner's program has made at another balai.
// relay need not read the request to its end.
func HandleRelay(relay func(ctx context.Context, caller Caller, request io.Reader) ([]byte, error)) Handler {
	return Handler{name: RelayCall, serve: func(x *exchange) error {
		answer, err := relay(x.stream.Context(), x.caller, &pieceReader{receive: x.receive})
		if err != nil {
			return err
		}
		return sendPieces(x.send, answer)
	}}
}

func sendPieces(send func(any) error, parts ...[]byte) error {
	for _, part := range parts {
		for piece := range slices.Chunk(part, relayPiece) {
			if err := send(&federationpb.Payload{Value: piece}); err != nil {
				return err
			}
		}
	}
	return nil
}

// A pieceReader joins the messages of a stream.
type pieceReader struct {
	receive func(any) error
	rest    []byte
}

func (r *pieceReader) Read(p []byte) (int, error) {
	if len(r.rest) == 0 {
		piece := new(federationpb.Payload)
		if err := r.receive(piece); err != nil {
			return 0, err
		}
		if r.rest = piece.GetValue(); len(r.rest) == 0 {
			return 0, io.ErrNoProgress
		}
	}
	n := copy(p, r.rest)
	r.rest = r.rest[n:]
	return n, nil
}

// Relay gives node a request, in parts, for its Relay. The error is NotFound if the node is of a release that
// has none. After any other, nobody knows whether it was done.
func (c *Client) Relay(ctx context.Context, node string, request ...[]byte) ([]byte, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	stream, err := c.stream(ctx, node, RelayCall)
	if err != nil {
		return nil, err
	}
	// EOF says that the other end has answered early, and reading tells how.
	if err := sendPieces(stream.SendMsg, request...); err != nil && !errors.Is(err, io.EOF) {
		return nil, c.failure(node, err)
	}
	_ = stream.CloseSend() // never fails
	answer, err := io.ReadAll(io.LimitReader(&pieceReader{receive: stream.RecvMsg}, calls[RelayCall].maxAnswer))
	if status.Code(err) == codes.Unimplemented {
		return nil, NotFound.Because("%s takes no calls of programs", node)
	}
	return answer, c.failure(node, err)
}
