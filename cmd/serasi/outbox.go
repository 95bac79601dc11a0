package main

import (
	"cmp"
	"context"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a *app) outboxVerb() *cobra.Command {
	var q client.OutboxQuery
	cmd := &cobra.Command{
		Use:   "outbox",
		Short: a.t("Kotak keluar: yang masih menuju buku besar", "The outbox: what is on its way to the ledger"),
		Args:  cobra.NoArgs,
		RunE: a.asUser(func(ctx context.Context, c *client.Client, _ []string) error {
			p, err := c.Outbox(ctx, q)
			if err != nil {
				return err
			}
			var rows [][]string
			for _, q := range p.Items {
				rows = append(rows, []string{
					when(q.Created), q.Act, q.To, q.State, cmp.Or(q.Reason, q.Waits), number(q.Tries), prefix(q.Handoff, 8),
				})
			}
			columns := a.columns(
				"DIBUAT|LANGKAH|KE|KEADAAN|SEBAB|COBA|SERAH TERIMA",
				"MADE|ACT|TO|STATE|WHY|TRIES|HANDOFF")
			return a.showPage(p, p.Next, columns, rows)
		}),
	}
	cmd.Flags().StringVar(&q.State, "state", "", "pending, committed, rejected, undecided")
	a.cursorFlag(cmd, &q.Cursor)
	return cmd
}
