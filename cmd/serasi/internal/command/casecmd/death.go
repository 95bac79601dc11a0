package casecmd

import (
	"context"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a Commands) caseDeath() *cobra.Command {
	var in client.DeathReport
	var mistake string
	cmd := &cobra.Command{
		Use:   "death CASE",
		Short: a.T("Catat bahwa PM meninggal dunia, atau tarik catatan itu", "Record that the person has died, or take that back"),
		Args:  cobra.ExactArgs(1),
		PreRunE: func(*cobra.Command, []string) error {
			if mistake != "" {
				return nil
			}
			return a.Need(&in.Day, "day", a.T("Tanggal meninggal (mis. 2026-03-19)", "Day of death (such as 2026-03-19)"))
		},
		RunE: a.OnCase(func(ctx context.Context, c *client.Client, id string) (err error) {
			if mistake != "" {
				_, err = c.TakeBackDeath(ctx, id, client.TakeBackDeathInput{Why: mistake})
			} else {
				_, err = c.RecordDeath(ctx, id, in)
			}
			if err != nil {
				return err
			}
			return a.showCase(ctx, c, id)
		}),
	}
	cmd.Flags().StringVar(&in.Day, "day", "", a.T("tanggal meninggal, mis. 2026-03-19", "day of death, such as 2026-03-19"))
	cmd.Flags().StringVar(&in.Note, "note", "", a.T("di mana, dan siapa yang melaporkan", "where, and who told it"))
	cmd.Flags().StringVar(&mistake, "take-back", "", a.T("tarik catatan yang keliru, dengan alasan ini", "take a mistake back, for this reason"))
	cmd.MarkFlagsMutuallyExclusive("day", "take-back")
	return cmd
}
