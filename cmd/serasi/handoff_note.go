package main

import (
	"context"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a *app) handoffNote() *cobra.Command {
	var in client.NewHandoffNote
	var moment string
	cmd := &cobra.Command{
		Use:   "note HANDOFF",
		Short: a.t("Kabarkan jadwal, kedatangan, atau beda dengan kertas", "Tell of a journey, or that the paper differs"),
		Args:  cobra.ExactArgs(1),
		PreRunE: func(*cobra.Command, []string) (err error) {
			in.When, err = parseTime(a, "when", moment)
			return err
		},
		RunE: onRecord(a, a.handoffID, func(ctx context.Context, c *client.Client, id string) error {
			return a.showHandoff(c.AddHandoffNote(ctx, id, in))
		}),
	}
	f := cmd.Flags()
	f.StringVar(&in.Kind, "kind", "", a.t(
		"planned (dijadwalkan), arrived (tiba), differs (kertas berbeda), reconciled (sudah dicocokkan)",
		"planned, arrived, differs (the paper does) or reconciled"))
	f.StringVar(&moment, "when", "", a.t("waktu berangkat, atau waktu tiba bila bukan sekarang",
		"time of the departure, or of the arrival if that is not now"))
	f.StringVar(&in.Escort, "escort", "", a.t("siapa yang mengantar", "who travels with the person"))
	f.StringVar(&in.Text, "text", "", a.t("surat tugas dan obat, kondisi saat tiba, isi kertas, atau hasil pencocokan",
		"letter of duty and medicines, condition on arrival, what the paper says, or what holds"))
	return cmd
}

// notedStage is the stage with what notes have added to it.
func (a *app) notedStage(h client.Handoff) string {
	stage := a.code(h.Stage)
	switch {
	case !h.Arrived.IsZero() && h.Ended.IsZero():
		stage += a.t(", sudah tiba", ", arrived")
	case !h.Planned.IsZero() && h.Stage == "accepted":
		stage += a.t(", dijadwalkan", ", planned")
	}
	return stage + yesNo(h.Unreconciled.IsZero(), "", a.t(", perlu dicocokkan", ", needs reconciling"))
}

func (a *app) handoffNoteLine(n client.HandoffNote) string {
	parts := []string{yesNo(n.When.IsZero(), "", when(n.When)), n.Escort, n.Text}
	switch n.Delivery {
	case "", "delivered":
	case "pending":
		parts = append(parts, a.t("dalam antrean", "queued"))
	default:
		parts = append(parts, a.t("TIDAK SAMPAI, telepon balai itu: ", "NOT DELIVERED, call that balai: ")+n.Delivery)
	}
	return n.By + " " + n.Kind + ": " + strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), "; ")
}
