package main

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a *app) timeVerb() *cobra.Command {
	show := &cobra.Command{
		Use: "show", Args: cobra.NoArgs,
		Short: a.t("Waktu buku besar di samping jam para pemilih", "The ledger's time beside the voters' clocks"),
		RunE:  a.asUser(a.showTime),
	}
	confirm := &cobra.Command{
		Use: "confirm", Args: cobra.NoArgs,
		Short: a.t("Konfirmasikan jam satu-satunya pemilih setelah melompat lebih dari sehari", "Confirm the clock of the only voter after a leap of more than a day"),
		RunE:  a.asUser(a.confirmTime),
	}
	return a.group("time", a.t("Waktu buku besar", "The ledger's time"), show, confirm, a.timeSetBack())
}

func (a *app) timeFacts(t client.LedgerTime) []string {
	return []string{
		a.t("Peristiwa terakhir", "Last event"), when(t.Ledger),
		a.t("Jam simpul ini", "Clock of this node"), when(t.Clock),
		a.t("Jam para pemilih", "Clocks of the voters"), when(t.Voters),
	}
}

func (a *app) showTime(ctx context.Context, c *client.Client, _ []string) error {
	t, err := c.LedgerTime(ctx)
	if err != nil {
		return err
	}
	err = a.facts(t, a.timeFacts(t)...)
	switch {
	case t.LeapSeconds > 0:
		a.next("time", "confirm")
	case t.AheadSeconds > 0 && t.CanSetBack:
		a.next("time", "set-back")
	case t.AheadSeconds > 0:
		a.next("doctor")
	}
	return err
}

func (a *app) confirmTime(ctx context.Context, c *client.Client, _ []string) error {
	t, err := c.LedgerTime(ctx)
	if err != nil {
		return err
	}
	if t.LeapSeconds == 0 {
		a.tell("%s", a.t("Tidak ada yang perlu dikonfirmasi.", "There is nothing to confirm."))
		return a.facts(t, a.timeFacts(t)...)
	}
	question := a.t("Jam simpul ini menunjukkan %s. Jika benar, semua tenggat sampai saat itu berakhir.", "The clock of this node shows %s. If that is right, all deadlines until then are over.")
	if err := a.confirm(a.t("benar", "right"), fmt.Sprintf(question, when(t.Clock))); err != nil {
		return err
	}
	if t, err = c.ConfirmTime(ctx, client.ConfirmTimeInput{Now: t.Clock}); err != nil {
		return err
	}
	a.tell("%s", a.t("Sudah dikonfirmasi; yang menunggu berangkat sendiri.", "Confirmed; what has waited leaves by itself."))
	return a.facts(t, a.timeFacts(t)...)
}

func (a *app) timeSetBack() *cobra.Command {
	var v vote
	cmd := &cobra.Command{
		Use: "set-back", Args: cobra.NoArgs,
		Short: a.t("Mundurkan waktu buku besar yang melompat ke jam para pemilih (k petugas)", "Set a ledger's time that has leapt ahead back to the voters' clocks (k officers)"),
		RunE: a.asUser(func(ctx context.Context, c *client.Client, _ []string) error {
			t, err := c.LedgerTime(ctx)
			if err != nil {
				return err
			}
			a.tellFacts(a.timeFacts(t))
			return a.decide(ctx, client.Matter{Act: "set-back"}, v)
		}),
	}
	a.voteFlags(cmd, &v)
	return cmd
}
