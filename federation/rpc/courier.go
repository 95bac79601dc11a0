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
	return []Handler{unary(CourierDeliver, deliver)}
}

// Tell gives node an envelope of the courier. After an error nobody knows: tell it again.
func (c *Client) Tell(ctx context.Context, node string, envelope []byte) error {
	request := &federationpb.TellRequest{Message: envelope}
	return c.invoke(ctx, node, CourierDeliver, request, &federationpb.TellResponse{})
}
