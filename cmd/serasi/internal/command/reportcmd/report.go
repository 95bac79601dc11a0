package reportcmd

import (
	"cmp"
	"context"
	"strconv"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a Commands) ReportCommand() *cobra.Command {
	return a.Group("report", a.T("Laporan bulanan, dan data untuk register pusat", "The monthly report, and data for a central register"),
		a.reportShow(), a.reportCheck(), a.reportChanges(), a.reportSign(), a.reportRegister())
}

func (a Commands) reportShow() *cobra.Command {
	var outside bool
	var revision string
	short := a.T("Angka satu periode: 2026-11, 2026-Q4, atau 2026", "The figures of a period: 2026-11, 2026-Q4 or 2026")
	cmd := a.SignedInCommand("show PERIOD", short, func(ctx context.Context, c *client.Client, args []string) error {
		var r client.Report
		var err error
		if revision != "" {
			r, err = c.GetReportRevision(ctx, args[0], revision)
		} else {
			r, err = c.GetReport(ctx, args[0], client.GetReportQuery{Outside: strconv.FormatBool(outside)})
		}
		if err != nil {
			return err
		}
		var rows [][]string
		for _, f := range r.Figures {
			value := ""
			if f.Known {
				value = strconv.FormatFloat(f.Value, 'f', -1, 64)
			}
			rows = append(rows, []string{f.Code, cmp.Or(f.Text, value)})
		}
		return a.Show(r, a.Columns("ANGKA|NILAI", "FIGURE|VALUE"), rows)
	})
	cmd.Flags().BoolVar(&outside, "outside", false, a.T("untuk pihak luar: tanpa angka di bawah lima", "for outsiders: no figure below five"))
	cmd.Flags().StringVar(&revision, "revision", "", a.T("versi yang ditandatangani; 1 yang pertama", "a signed version; 1 is the first"))
	cmd.MarkFlagsMutuallyExclusive("outside", "revision")
	return cmd
}

func (a Commands) reportRegister() *cobra.Command {
	var in client.FeedRegisterInput
	short := a.T("Cetak berkas untuk register pusat", "Print the file for a central register")
	cmd := a.SignedInCommand("register MONTH", short, func(ctx context.Context, c *client.Client, args []string) error {
		return a.PrintFile(c.FeedRegister(ctx, args[0], in))
	})
	f := cmd.Flags()
	f.StringVar(&in.Format, "format", "csv", "csv, plain, json")
	f.BoolVar(&in.People, "persons", false, a.T("satu baris per orang, dengan nama dan NIK", "a row for each person, with name and NIK"))
	f.StringVar(&in.Basis, "basis", "", a.T("untuk --persons: dasar hukumnya", "for --persons: the law or letter that asks for them"))
	f.StringVar(&in.Reason, "reason", "", a.T("untuk --persons: alasannya", "for --persons: why they are needed"))
	return cmd
}
