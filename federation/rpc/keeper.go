package rpc

import (
	"context"
	"log/slog"

	"google.golang.org/grpc"
	"google.golang.org/protobuf/types/known/wrapperspb"
)

// Keeper keeps sealed copies for other balai. Request and answer are bytes that only it reads, so the
// service has no messages in serasi.proto.
type Keeper interface {
	// Keep answers the proven balai caller. Errors are as those of a Ledger.
	Keep(ctx context.Context, caller string, request []byte) ([]byte, error)
}

const (
	keeperService = "serasi.federation.v1.Keeper"
	keepMethod    = "/" + keeperService + "/Keep"
)

func registerKeeper(s *grpc.Server, keeper Keeper, log *slog.Logger) {
	keep := func(ctx context.Context, request any) (any, error) {
		answer, err := keeper.Keep(ctx, callerOf(ctx), request.(*wrapperspb.BytesValue).GetValue())
		if err != nil {
			return nil, refuse(ctx, log, "keep a copy", err)
		}
		return wrapperspb.Bytes(answer), nil
	}
	s.RegisterService(&grpc.ServiceDesc{
		ServiceName: keeperService,
		HandlerType: (*Keeper)(nil),
		Methods: []grpc.MethodDesc{{
			MethodName: "Keep",
			Handler: func(_ any, ctx context.Context, decode func(any) error, identify grpc.UnaryServerInterceptor) (any, error) {
				request := new(wrapperspb.BytesValue)
				if err := decode(request); err != nil {
					return nil, err
				}
				return identify(ctx, request, &grpc.UnaryServerInfo{Server: keeper, FullMethod: keepMethod}, keep)
			},
		}},
	}, keeper)
}

// AskKeeper gives node a request for its Keeper. A node of an earlier release has none.
func (c *Client) AskKeeper(ctx context.Context, node string, request []byte) ([]byte, error) {
	cc, err := c.conn(node)
	if err != nil {
		return nil, err
	}
	answer := new(wrapperspb.BytesValue)
	if err := cc.Invoke(ctx, keepMethod, wrapperspb.Bytes(request), answer); err != nil {
		return nil, fromWire(node, err)
	}
	return answer.GetValue(), nil
}
