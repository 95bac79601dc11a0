package handoffcmd

import (
	"context"
	"io"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
	"serasi/node/domain/band"
)

func (a Commands) handoffAll() *cobra.Command {
	return cli.List[client.OpenFlow]{
		Page: func(ctx context.Context, c *client.Client, cursor string) (client.Page[client.OpenFlow], error) {
			return c.ListOpenFlows(ctx, client.ListOpenFlowsQuery{Cursor: cursor})
		},
		CSV:     func(ctx context.Context, c *client.Client) (io.ReadCloser, error) { return c.DownloadOpenFlows(ctx) },
		Columns: a.Columns("JENIS|DARI > KE|TAHAP|LAMA|MENUNGGU|OLEH", "KIND|FROM > TO|STAGE|AGE|WAITS FOR|BY"),
		Row: func(o client.OpenFlow) []string {
			h := client.Handoff{Kind: o.Kind, Stage: o.Stage}
			by := o.WaitsFor + format.Either(o.Silent, a.T(" (server tidak menjawab)", " (server does not answer)"), "")
			return []string{a.kind(h), o.From + " > " + o.To, a.stageOf(h), lengthOf(o.Age), o.Awaited, by}
		},
	}.Command(a.App, "all", a.T("Yang masih berjalan di antara semua balai", "The open referrals between all balai"))
}

func lengthOf(seconds int64) string { return (time.Duration(seconds) * time.Second).String() }

func (a Commands) handoffFlows() *cobra.Command {
	var q client.GetFlowsQuery
	var asCSV bool
	short := a.T("Jumlah dan lamanya di semua balai, per periode dan rute", "Counts and times of all balai, by period and route")
	cmd := a.SignedInCommand("flows", short, func(ctx context.Context, c *client.Client, _ []string) error {
		if asCSV {
			return a.PrintFile(c.DownloadFlows(ctx, client.DownloadFlowsQuery(q)))
		}
		sum, err := c.GetFlows(ctx, q)
		if err != nil {
			return err
		}
		return a.showFlows(sum)
	})
	f := cmd.Flags()
	f.StringVar(&q.By, "by", "week", a.T("week (minggu) atau month (bulan)", "week or month"))
	q.Periods = f.Int("periods", 12, a.T("berapa minggu atau bulan, 1-60", "how many weeks or months, 1-60"))
	f.StringVar(&q.Until, "until", "", a.T("satu tanggal dalam periode terakhir; tanpa ini: hari ini", "a day of the last period; else today"))
	f.StringVar(&q.Kind, "kind", "", a.T("transfer atau referral; tanpa ini: keduanya", "transfer or referral; else both"))
	f.BoolVar(&asCSV, "csv", false, a.T("sebagai CSV, dengan waktu terlama dan alasan", "as CSV, with the longest times and the reasons"))
	return cmd
}

func (a Commands) showFlows(sum client.FlowSummary) error {
	var rows [][]string
	for _, p := range sum.Periods {
		rows = append(rows, flowRow(p.From, client.FlowFigures{
			Offered: p.Offered, Accepted: p.Accepted, Declined: p.Declined, HandedOver: p.HandedOver,
			ToAnswer: p.ToAnswer, ToHandover: p.ToHandover,
		}))
	}
	rows = append(rows, flowRow(a.T("SEMUA", "ALL"), sum.Total))
	for _, r := range sum.Routes {
		rows = append(rows, flowRow(r.From+" > "+r.To, client.FlowFigures{
			Offered: r.Offered, Accepted: r.Accepted, Declined: r.Declined, HandedOver: r.HandedOver,
			ToAnswer: r.ToAnswer, ToHandover: r.ToHandover,
		}))
	}
	defer a.tellAgeOfFlows(sum)
	return a.Show(sum, a.Columns(
		"PERIODE, RUTE|DIRUJUK|DITERIMA|DITOLAK|DISERAHTERIMAKAN|MEDIAN SAMPAI DIJAWAB|MEDIAN SAMPAI SERAH TERIMA",
		"PERIOD, ROUTE|OFFERED|ACCEPTED|DECLINED|HANDED OVER|MEDIAN TO ANSWER|MEDIAN TO HANDOVER"), rows)
}

func flowRow(name string, f client.FlowFigures) []string {
	row := []string{name}
	for _, count := range []client.CountRange{f.Offered, f.Accepted, f.Declined, f.HandedOver} {
		row = append(row, band.Range(count).String())
	}
	return append(row, medianOf(f.ToAnswer), medianOf(f.ToHandover))
}

func medianOf(times *client.FlowTimes) string {
	if times == nil {
		return ""
	}
	return lengthOf(times.Median)
}

func (a Commands) tellAgeOfFlows(sum client.FlowSummary) {
	switch {
	case sum.AsOf.IsZero():
		a.Tell("%s", a.T("Sejak dinyalakan, server ini belum menerima catatan antarbalai. Langkah terbaru mungkin belum ada.",
			"This node has not reached the ledger since its start. The latest steps may be missing."))
	case sum.Behind:
		a.Tell(a.T("Data per %s. Langkah sesudahnya belum ada.", "As of %s. Later steps are missing."), a.Time(sum.AsOf))
	default:
		a.Tell(a.T("Data per %s.", "As of %s."), a.Time(sum.AsOf))
	}
}
