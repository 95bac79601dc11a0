package cli

import (
	"context"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/client"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
)

// UnlessCatchingUp returns noMember, which says that a balai is no member, unless the node cannot know that yet.
func (a *App) UnlessCatchingUp(ctx context.Context, c *client.Client, noMember error) error {
	status, err := c.NodeStatus(ctx)
	if err != nil || !status.Raft.CatchingUp {
		return noMember
	}
	_, words := domain.Explain(membership.ErrCatchingUp)
	return exit.New(a.Translate(words))
}
