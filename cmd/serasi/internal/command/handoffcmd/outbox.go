package handoffcmd

import (
	"cmp"
	"context"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

func (a Commands) OutboxCommand() *cobra.Command {
	var q client.OutboxQuery
	cmd := &cobra.Command{
		Use:   "outbox",
		Short: a.T("Kotak keluar: yang masih menuju catatan antarbalai", "List what waits to be sent to the ledger"),
		Args:  cobra.NoArgs,
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, _ []string) error {
			p, err := c.Outbox(ctx, q)
			if err != nil {
				return err
			}
			var rows [][]string
			for _, q := range p.Items {
				rows = append(rows, []string{
					a.Time(q.Created), q.Act, q.To, q.State, cmp.Or(q.Reason, q.Waits), format.Number(q.Tries), format.Prefix(q.Handoff, 8),
				})
			}
			columns := a.Columns(
				"DIBUAT|LANGKAH|KE|STATUS|SEBAB|COBA|SERAH TERIMA",
				"MADE|ACT|TO|STATE|WHY|TRIES|HANDOFF")
			return a.ShowPage(p, p.Next, columns, rows)
		}),
	}
	cmd.Flags().StringVar(&q.State, "state", "", "pending, committed, rejected, undecided")
	a.CursorFlag(cmd, &q.Cursor)
	return cmd
}
