package rpc

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"slices"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/types/known/wrapperspb"
)

// Relay answers a call that a partner's program has made at the proven balai caller. Request and answer are
// bytes that only it reads. It need not read the request to its end, and must bound what it does read.
// Errors are as those of a Ledger.
type Relay func(ctx context.Context, caller string, request io.Reader) ([]byte, error)

const (
	relayService   = "serasi.federation.v1.Relay"
	relayPiece     = 256 << 10 // bytes
	maxRelayAnswer = 8 << 20
)

func relayStream() grpc.StreamDesc {
	return grpc.StreamDesc{StreamName: "Call", ClientStreams: true, ServerStreams: true}
}

func registerRelay(s *grpc.Server, relay Relay, log *slog.Logger) {
	call := relayStream()
	call.Handler = func(_ any, stream grpc.ServerStream) error {
		ctx := stream.Context()
		answer, err := relay(ctx, callerOf(ctx), &pieceReader{receive: stream.RecvMsg})
		if err != nil {
			return refuse(ctx, log, "answer a program", err)
		}
		return sendPieces(stream.SendMsg, answer)
	}
	s.RegisterService(&grpc.ServiceDesc{ServiceName: relayService, Streams: []grpc.StreamDesc{call}}, nil)
}

func sendPieces(send func(any) error, parts ...[]byte) error {
	for _, part := range parts {
		for piece := range slices.Chunk(part, relayPiece) {
			if err := send(wrapperspb.Bytes(piece)); err != nil {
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
		piece := new(wrapperspb.BytesValue)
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
	cc, err := c.conn(node)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	stream, err := cc.NewStream(ctx, new(relayStream()), "/"+relayService+"/Call")
	if err != nil {
		return nil, fromWire(node, err)
	}
	// EOF says that the other end has answered early, and reading tells how.
	if err := sendPieces(stream.SendMsg, request...); err != nil && !errors.Is(err, io.EOF) {
		return nil, fromWire(node, err)
	}
	_ = stream.CloseSend() // never fails
	answer, err := io.ReadAll(io.LimitReader(&pieceReader{receive: stream.RecvMsg}, maxRelayAnswer))
	if status.Code(err) == codes.Unimplemented {
		return nil, NotFound.Because("%s takes no calls of programs", node)
	}
	return answer, fromWire(node, err)
}
