package member

import (
	"context"
	"io"

	"serasi/federation/rpc"
	"serasi/node/casework"
)

// relayService answers the programs of partners that call through another balai.
func relayService(answer func(context.Context, casework.BalaiCode, io.Reader) ([]byte, error)) rpc.Relay {
	if answer == nil {
		return nil
	}
	return func(ctx context.Context, caller string, request io.Reader) ([]byte, error) {
		text, err := answer(ctx, casework.BalaiCode(caller), request)
		return text, toPeer(err)
	}
}

// Relay carries the call of a partner's program to another balai, and returns the answer.
func (m *Member) Relay(ctx context.Context, to casework.BalaiCode, request ...[]byte) ([]byte, error) {
	c := m.Connection()
	if c == nil {
		return nil, errNotAdmitted
	}
	answer, err := c.client.Relay(ctx, string(to), request...)
	return answer, fromPeer(err)
}
