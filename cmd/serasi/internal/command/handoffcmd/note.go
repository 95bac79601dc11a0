package handoffcmd

import (
	"context"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

func (a Commands) handoffNote() *cobra.Command {
	var in client.NewHandoffNote
	var moment string
	cmd := &cobra.Command{
		Use:   "note HANDOFF",
		Short: a.T("Sampaikan jadwal, kedatangan, atau beda dengan kertas", "Send travel details, or report that the paper differs"),
		Args:  cobra.ExactArgs(1),
		PreRunE: func(*cobra.Command, []string) (err error) {
			in.When, err = cli.ParseTime(a.App, "when", moment)
			return err
		},
		RunE: cli.OnRecord(a.App, a.handoffID, func(ctx context.Context, c *client.Client, id string) error {
			return a.showHandoff(c.AddHandoffNote(ctx, id, in))
		}),
	}
	f := cmd.Flags()
	f.StringVar(&in.Kind, "kind", "", a.T(
		"planned (dijadwalkan), arrived (tiba), differs (kertas berbeda), reconciled (sudah dicocokkan)",
		"planned, arrived, differs (the paper does) or reconciled"))
	f.StringVar(&moment, "when", "", a.T("waktu berangkat, atau waktu tiba bila bukan sekarang",
		"time of the departure, or of the arrival if that is not now"))
	f.BoolVar(&in.SureOfTime, "sure-of-time", false, a.T("pastikan waktu tiba yang lebih awal daripada langkah sebelumnya",
		"confirm an arrival whose time is before the previous step"))
	f.StringVar(&in.Escort, "escort", "", a.T("siapa yang mengantar", "who travels with the person"))
	f.StringVar(&in.Text, "text", "", a.T("surat tugas dan obat, kondisi saat tiba, isi kertas, atau hasil pencocokan",
		"letter of duty and medicines, condition on arrival, what the paper says, or what holds"))
	return cmd
}

// notedStage is the stage with what notes have added to it.
func (a Commands) notedStage(h client.Handoff) string {
	stage := a.Translate(h.Stage)
	switch {
	case !h.Arrived.IsZero() && h.Ended.IsZero():
		stage += a.T(", sudah tiba", ", arrived")
	case !h.Planned.IsZero() && h.Stage == "accepted":
		stage += a.T(", dijadwalkan", ", planned")
	}
	return stage + format.Either(h.Unreconciled.IsZero(), "", a.T(", perlu dicocokkan", ", needs reconciling"))
}

func (a Commands) handoffNoteLine(n client.HandoffNote) string {
	parts := []string{format.Either(n.When.IsZero(), "", a.Time(n.When)), n.Escort, n.Text}
	switch n.Delivery {
	case "", "delivered":
	case "pending":
		parts = append(parts, a.T("dalam antrean", "queued"))
	default:
		parts = append(parts, a.T("TIDAK SAMPAI, telepon balai itu: ", "NOT DELIVERED, call that balai: ")+n.Delivery)
	}
	return n.By + " " + n.Kind + ": " + strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), "; ")
}
