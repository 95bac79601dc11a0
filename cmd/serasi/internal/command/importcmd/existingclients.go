package importcmd

import (
	"context"
	"fmt"
	"strconv"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a Commands) importEarlier() *cobra.Command {
	return &cobra.Command{
		Use:   "earlier",
		Short: a.T("Impor dari versi lama yang belum diperbaiki", "Imports by earlier releases that are not corrected yet"),
		Args:  cobra.NoArgs,
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, _ []string) error {
			page, err := c.ListEarlierImports(ctx)
			if err != nil {
				return err
			}
			var rows [][]string
			for _, e := range page.Items {
				rows = append(rows, []string{e.Day, strconv.Itoa(e.People), strconv.Itoa(e.Uncounted)})
			}
			return a.Show(page, a.Columns("TANGGAL|ORANG|BELUM DIHITUNG", "DAY|PEOPLE|NOT COUNTED"), rows)
		}),
	}
}

func (a Commands) importRepair() *cobra.Command {
	var in client.RepairEarlierImportsInput
	cmd := &cobra.Command{
		Use:   "repair",
		Short: a.T("Hitung orang dari impor versi lama sebagai PM", "Count the people whom earlier releases imported as served"),
		Args:  cobra.NoArgs,
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, _ []string) error {
			warning := a.T("Mereka akan dihitung sejak tanggal masuk. Ini tidak dapat dibatalkan.",
				"They will count from their day of intake. This cannot be undone.")
			if err := a.Confirm(a.T("perbaiki", "repair"), warning); err != nil {
				return err
			}
			done, err := c.RepairEarlierImports(ctx, in)
			if err != nil {
				return err
			}
			row := []string{strconv.Itoa(done.People), strconv.Itoa(done.Assigned), strconv.Itoa(done.Origins)}
			return a.Show(done, a.Columns("ORANG|DITUGASKAN|DAERAH ASAL", "PEOPLE|ASSIGNED|ORIGINS"), [][]string{row})
		}),
	}
	cmd.Flags().StringArrayVar(&in.Days, "day", nil, a.T("hanya impor pada tanggal ini", "only the imports of this day"))
	return cmd
}

func (a Commands) tellForecast(u client.Upload) {
	f := u.Forecast
	if f == (client.ImportForecast{}) {
		return
	}
	lead := fmt.Sprintf(a.T("Laporan bulan ini menghitung %d.", "This month's report counts %d."), f.Counted)
	if u.Known > 0 { // the report counts them too, and the forecast does not
		lead = a.T("Angka berikut hanya untuk baris baru.", "These figures are only for the new rows.")
	}
	a.Tell(a.T("%s Sedang dilayani: %d; sudah keluar: %d; calon PM: %d; tanpa pekerja sosial: %d.",
		"%s Being served: %d; left: %d; applicants: %d; without a social worker: %d."),
		lead, f.Served, f.Former, f.Applicants, f.Unassigned)
	if f.Undated > 0 {
		a.Tell(a.T("Tanpa tanggal masuk, jadi dihitung masuk pada hari impor: %d.",
			"Without a day of intake, and so admitted on the day of the import: %d."), f.Undated)
	}
}
