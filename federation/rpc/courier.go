package rpc

import (
	"context"
	"errors"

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
	err := c.invoke(ctx, node, CourierDeliver, request, &federationpb.TellResponse{})
	if errors.Is(err, errNoSuchCall) {
		// Releases up to 0.3 know this call by another name. Withdrawals and erasures must reach them too.
		return c.invoke(ctx, node, InquiriesTell, request, &federationpb.TellResponse{})
	}
	return err
}
