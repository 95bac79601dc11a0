package rpc

import (
	"context"

	"google.golang.org/protobuf/proto"

	"serasi/federation/federationpb"
)

// HandleBackupPeer returns the handler of a node that stores backups for other balai.
func HandleBackupPeer(keep func(ctx context.Context, caller Caller, request []byte) ([]byte, error)) Handler {
	return unary(KeeperKeep, func(ctx context.Context, caller Caller, r *federationpb.Payload) (proto.Message, error) {
		answer, err := keep(ctx, caller, r.GetValue())
		return &federationpb.Payload{Value: answer}, err
	})
}

// AskBackupPeer gives node a request for its service Keeper. A node of an earlier release has none.
func (c *Client) AskBackupPeer(ctx context.Context, node string, request []byte) ([]byte, error) {
	answer := new(federationpb.Payload)
	err := c.invoke(ctx, node, KeeperKeep, &federationpb.Payload{Value: request}, answer)
	return answer.GetValue(), err
}
