package reportcmd

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a Commands) reportCheck() *cobra.Command {
	short := a.T("Yang janggal atau berubah, dan hash untuk tanda tangan", "What looks wrong or has changed, and the hash to sign")
	return a.SignedInCommand("check PERIOD", short, func(ctx context.Context, c *client.Client, args []string) error {
		r, err := c.GetReport(ctx, args[0], client.GetReportQuery{})
		if err != nil {
			return err
		}
		var rows [][]string
		for _, w := range r.Warnings {
			rows = append(rows, []string{w.Code, fmt.Sprint(w.Count)})
		}
		for _, changed := range r.Corrections {
			rows = append(rows, []string{changed.Code, changed.Was + " -> " + changed.Now})
		}
		rows = append(rows, []string{"hash", cmp.Or(r.CurrentHash, r.Hash)})
		return a.Show(r, a.Columns("HAL|NILAI", "SUBJECT|VALUE"), rows)
	})
}

func (a Commands) reportChanges() *cobra.Command {
	short := a.T("Kasus yang dihitung lain sejak laporan ditandatangani", "The cases that count differently since the signature")
	return a.SignedInCommand("changes PERIOD", short, func(ctx context.Context, c *client.Client, args []string) error {
		var all client.ChangedCases
		for more := true; more; more = all.Next != "" {
			page, err := c.ListReportChanges(ctx, args[0], client.ListReportChangesQuery{Cursor: all.Next})
			if err != nil {
				return err
			}
			all.Items = append(all.Items, page.Items...)
			all.Hidden += page.Hidden
			all.Total, all.Next = page.Total, page.Next
		}
		var rows [][]string
		for _, one := range all.Items {
			rows = append(rows, []string{one.Card.Number, one.Cause, strings.Join(one.Gained, ", "), strings.Join(one.Lost, ", ")})
		}
		if all.Hidden > 0 {
			rows = append(rows, []string{fmt.Sprint("+", all.Hidden), a.T("Rahasia, atau sudah dihapus", "Confidential, or erased"), "", ""})
		}
		return a.Show(all, a.Columns("KASUS|SEBAB|BERTAMBAH|BERKURANG", "CASE|CAUSE|MORE|LESS"), rows)
	})
}

func (a Commands) reportSign() *cobra.Command {
	var reason string
	short := a.T("Tanda tangani laporan atau ralatnya; hash dari report check", "Sign a report or its correction; report check gives the hash")
	cmd := a.SignedInCommand("sign PERIOD HASH", short, func(ctx context.Context, c *client.Client, args []string) (err error) {
		var r client.Report
		if reason == "" {
			r, err = c.SignReport(ctx, args[0], client.SignReportInput{Hash: args[1]})
		} else {
			r, err = c.SignReportCorrection(ctx, args[0], client.SignReportCorrectionInput{Hash: args[1], Reason: reason})
		}
		if err != nil {
			return err
		}
		return a.Show(r, a.Columns("PERIODE|VERSI|HASH", "PERIOD|REVISION|HASH"), [][]string{{r.Month, fmt.Sprint(len(r.Earlier) + 1), r.Hash}})
	})
	cmd.Flags().StringVar(&reason, "correction", "", a.T("tanda tangani ralat, dengan alasan ini", "sign a correction, for this reason"))
	return cmd
}
