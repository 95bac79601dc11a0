package rpc

import (
	"context"

	"google.golang.org/protobuf/proto"

	"serasi/federation/federationpb"
)

// HandleCourier returns the handlers that give the courier's envelopes to hear.
func HandleCourier(hear func(ctx context.Context, caller Caller, envelope []byte) error) []Handler {
	deliver := func(ctx context.Context, caller Caller, r *federationpb.TellRequest) (proto.Message, error) {
		return &federationpb.TellResponse{}, hear(ctx, caller, r.GetMessage())
	}
	tell := func(ctx context.Context, caller Caller, r *federationpb.TellRequest) (proto.Message, error) {
		envelope, err := fromReleasedMessage(r.GetMessage())
		if err != nil {
			return nil, err
		}
		return &federationpb.TellResponse{}, hear(ctx, caller, envelope)
	}
	return []Handler{unary(CourierDeliver, deliver), unary(InquiriesTell, tell)}
}

// Tell gives node an envelope of the courier. After an error nobody knows: tell it again.
func (c *Client) Tell(ctx context.Context, node string, envelope []byte) error {
	tell := func(call Name, message []byte) error {
		return c.invoke(ctx, node, call, &federationpb.TellRequest{Message: message}, &federationpb.TellResponse{})
	}
	return c.orReleased(node,
		func() error { return tell(CourierDeliver, envelope) },
		func() error { return tell(InquiriesTell, toReleasedMessage(envelope)) },
	)
}
