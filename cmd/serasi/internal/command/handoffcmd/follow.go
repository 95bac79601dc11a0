package handoffcmd

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

// followHandoffs prints the open handoffs, or those that changed after a cursor, and then each change until it is interrupted.
func (a Commands) followHandoffs(ctx context.Context, c *client.Client, after string) error {
	a.BeginDownload()
	a.NameField("query.after", "--after")
	defer func() {
		if after != "" {
			a.Tell(a.T("Untuk melanjutkan dari sini: %s", "To go on from here: %s"),
				a.CommandLine("handoff", "list", "--follow", "--after", after))
		}
	}()
	for changes, err := range c.FollowHandoffs(ctx, after) {
		if ctx.Err() != nil {
			break
		}
		if err != nil {
			return err
		}
		if err := a.printChanges(changes); err != nil {
			return err
		}
		after = changes.Cursor
	}
	return nil
}

// printChanges writes one line of JSON for a batch, or one line of text for each handoff.
func (a Commands) printChanges(changes client.HandoffChanges) error {
	if a.Output == "json" {
		return json.NewEncoder(a.Stdout).Encode(changes)
	}
	for _, h := range changes.Items {
		row := []string{a.Time(time.Now()), format.Prefix(h.ID, 8), a.kind(h), h.From + " > " + h.To, a.stageOf(h), a.delivery(h)}
		if _, err := fmt.Fprintln(a.Stdout, strings.Join(row, "\t")); err != nil {
			return err
		}
	}
	return nil
}
