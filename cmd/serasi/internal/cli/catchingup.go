package cli

import (
	"context"

	"serasi/cmd/serasi/internal/exit"
	"serasi/node/casework"
	"serasi/node/client"
	"serasi/node/membership"
)

// UnlessCatchingUp returns noMember, which says that a balai is no member, unless the node cannot know that yet.
func (a *App) UnlessCatchingUp(ctx context.Context, c *client.Client, noMember error) error {
	status, err := c.NodeStatus(ctx)
	if err != nil || !status.Raft.CatchingUp {
		return noMember
	}
	_, words := casework.Explain(membership.ErrCatchingUp)
	return exit.New(a.Translate(words))
}
