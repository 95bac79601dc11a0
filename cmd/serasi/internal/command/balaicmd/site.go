package balaicmd

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/node/client"
)

func (a Commands) SiteCommand() *cobra.Command {
	return a.Group("site", a.T("Pemeriksaan tahunan tiap lokasi", "The yearly check of each site"),
		a.siteList(),
		a.siteCheck(),
		a.SignedInCommand("drop NAME", a.T("Hapus lokasi yang tidak dipakai lagi", "Remove a site that was given up"), a.dropSite))
}

func (a Commands) siteList() *cobra.Command {
	var asCSV bool
	var q client.ListSitesCSVQuery
	short := a.T("Hasil pemeriksaan terakhir", "What the last checks found")
	cmd := a.SignedInCommand("list", short, func(ctx context.Context, c *client.Client, _ []string) error {
		if asCSV || q.Show != "" {
			return a.PrintFile(c.ListSitesCSV(ctx, q))
		}
		return a.listSites(ctx, c)
	})
	cmd.Flags().BoolVar(&asCSV, "csv", false, a.T("seluruh daftar sebagai CSV", "the whole list as CSV"))
	cmd.Flags().StringVar(&q.Show, "show", "", a.T("sebagian saja, sebagai CSV: ", "only a part, as CSV: ")+"periksa, perbaikan")
	return cmd
}

func siteChecks(ctx context.Context, c *client.Client) ([]client.SiteCheck, error) {
	p, err := c.OwnProfile(ctx)
	return p.Registers.SiteChecks, err
}

func (a Commands) listSites(ctx context.Context, c *client.Client) error {
	checks, err := siteChecks(ctx, c)
	if err != nil {
		return err
	}
	var rows [][]string
	for _, check := range checks {
		for _, found := range check.Findings {
			rows = append(rows, []string{check.Site, check.Day, found.Item, found.Condition})
		}
	}
	return a.Show(checks, a.Columns("LOKASI|TANGGAL|BUTIR|STATUS", "SITE|DAY|ITEM|CONDITION"), rows)
}

func (a Commands) dropSite(ctx context.Context, c *client.Client, args []string) error {
	checks, err := siteChecks(ctx, c)
	named := slices.DeleteFunc(checks, func(x client.SiteCheck) bool { return !strings.EqualFold(x.Site, args[0]) })
	check, unknown := cli.OnlyMatch(a.App, named, "site")
	if err := cmp.Or(err, unknown); err != nil {
		return err
	}
	return c.DropSiteCheck(ctx, check.ID)
}

func (a Commands) siteCheck() *cobra.Command {
	in := client.SiteReport{Findings: []client.SiteFinding{}}
	short := a.T("Catat pemeriksaan; hasilnya untuk umum", "Record a check; the public sees it")
	cmd := a.SignedInCommand("check NAME", short, func(ctx context.Context, c *client.Client, args []string) error {
		in.Site, in.Day = args[0], cmp.Or(in.Day, time.Now().Format(time.DateOnly))
		if _, err := c.CheckSite(ctx, in); err != nil {
			return err
		}
		return a.listSites(ctx, c)
	})
	for flag, condition := range map[string]string{"good": "baik", "repair": "perlu perbaikan", "absent": "tidak ada"} {
		cmd.Flags().Func(flag, a.T("butir, misalnya ramp,toilet", "items, such as ramp,toilet"), func(items string) error {
			for item := range strings.SplitSeq(items, ",") {
				in.Findings = append(in.Findings, client.SiteFinding{Item: item, Condition: condition})
			}
			return nil
		})
	}
	cmd.Flags().StringVar(&in.Day, "day", "", a.T("tanggal, bila bukan hari ini", "the day, if not today"))
	cmd.Flags().StringVar(&in.Remark, "remark", "", a.T("keterangan untuk pengunjung", "a remark for visitors"))
	return cmd
}
