package member

import (
	"context"

	"serasi/node/domain"
)

// Relay carries the call of a partner's program to another balai, and returns the answer.
func (m *Member) Relay(ctx context.Context, to domain.BalaiCode, request ...[]byte) ([]byte, error) {
	c := m.Connection()
	if c == nil {
		return nil, errNotAdmitted
	}
	answer, err := c.client.Relay(ctx, string(to), request...)
	return answer, fromPeer(err)
}
