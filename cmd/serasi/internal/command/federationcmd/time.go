package federationcmd

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a Commands) TimeCommand() *cobra.Command {
	show := &cobra.Command{
		Use: "show", Args: cobra.NoArgs,
		Short: a.T("Waktu catatan antarbalai di samping jam server inti", "The ledger's time beside the voters' clocks"),
		RunE:  a.AsUser(a.showTime),
	}
	confirm := &cobra.Command{
		Use: "confirm", Args: cobra.NoArgs,
		Short: a.T("Konfirmasikan jam satu-satunya server inti setelah melompat lebih dari sehari",
			"Confirm the clock of the only voter after a leap of more than a day"),
		RunE: a.AsUser(a.confirmTime),
	}
	return a.Group("time", a.T("Waktu catatan antarbalai", "The ledger's time"), show, confirm, a.timeSetBack())
}

func (a Commands) timeFacts(t client.LedgerTime) []string {
	return []string{
		a.T("Peristiwa terakhir", "Last event"), a.Time(t.Ledger),
		a.T("Jam server ini", "Clock of this node"), a.Time(t.Clock),
		a.T("Jam server inti", "Clocks of the voters"), a.Time(t.Voters),
	}
}

func (a Commands) showTime(ctx context.Context, c *client.Client, _ []string) error {
	t, err := c.LedgerTime(ctx)
	if err != nil {
		return err
	}
	err = a.Facts(t, a.timeFacts(t)...)
	switch {
	case t.LeapSeconds > 0:
		a.SuggestNext("time", "confirm")
	case t.AheadSeconds > 0 && t.CanSetBack:
		a.SuggestNext("time", "set-back")
	case t.AheadSeconds > 0:
		a.SuggestNext("doctor")
	}
	return err
}

func (a Commands) confirmTime(ctx context.Context, c *client.Client, _ []string) error {
	t, err := c.LedgerTime(ctx)
	if err != nil {
		return err
	}
	if t.LeapSeconds == 0 {
		a.Tell("%s", a.T("Tidak ada yang perlu dikonfirmasi.", "There is nothing to confirm."))
		return a.Facts(t, a.timeFacts(t)...)
	}
	question := a.T("Jam server ini menunjukkan %s. Jika benar, semua tenggat sampai saat itu berakhir.", "The clock of this node shows %s. If that is right, all deadlines until then are over.")
	if err := a.Confirm(a.T("benar", "right"), fmt.Sprintf(question, a.Time(t.Clock))); err != nil {
		return err
	}
	if t, err = c.ConfirmTime(ctx, client.ConfirmTimeInput{Now: t.Clock}); err != nil {
		return err
	}
	a.Tell("%s", a.T("Sudah dikonfirmasi; yang menunggu terkirim otomatis.", "Confirmed; what has waited leaves by itself."))
	return a.Facts(t, a.timeFacts(t)...)
}

func (a Commands) timeSetBack() *cobra.Command {
	var v vote
	cmd := &cobra.Command{
		Use: "set-back", Args: cobra.NoArgs,
		Short: a.T("Mundurkan waktu catatan antarbalai yang melompat ke jam server inti (k admin pusat)",
			"Set the ledger's time back to the voters' clocks (federation officers decide)"),
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, _ []string) error {
			t, err := c.LedgerTime(ctx)
			if err != nil {
				return err
			}
			a.TellFacts(a.timeFacts(t))
			return a.decide(ctx, client.Matter{Act: "set-back"}, v)
		}),
	}
	a.voteFlags(cmd, &v)
	return cmd
}
