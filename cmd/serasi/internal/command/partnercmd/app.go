package partnercmd

import (
	"context"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a Commands) PartnerAppCommand() *cobra.Command {
	return a.Group("app", a.T("Aplikasi mitra: izin, kunci, yang diberikan kepadanya", "Programs of partners: scopes, tokens, what each was given"),
		a.appList(), a.appAllow(), a.appToken(), a.appOff(), a.appOpenData(), a.appWebhook(), a.appDeliveries(),
		a.SignedInCommand("show PARTNER", a.T("Satu aplikasi, kuncinya, dan kesalahan terakhirnya", "One program, its tokens and its last errors"),
			func(ctx context.Context, c *client.Client, args []string) error {
				return a.showApp(c.GetApp(ctx, args[0]))
			}))
}

func (a Commands) appState(p client.App) string {
	if p.On {
		return a.T("aktif", "on")
	}
	return a.T("mati", "off")
}

func (a Commands) appList() *cobra.Command {
	return a.SignedInCommand("list", a.T("Semua aplikasi, dan yang diberikan dalam 30 hari", "All programs, and what they were given in 30 days"),
		func(ctx context.Context, c *client.Client, _ []string) error {
			all, err := c.ListApps(ctx)
			if err != nil {
				return err
			}
			var rows [][]string
			for _, p := range all.Items {
				rows = append(rows, []string{
					p.Partner, p.Name, a.appState(p), strings.Join(p.Scopes, ","),
					strconv.Itoa(p.Use.Receipts), strconv.Itoa(p.Use.News), strconv.Itoa(p.Use.Errors), a.Time(p.Use.Last),
				})
			}
			return a.Show(all, a.Columns("MITRA|NAMA|STATUS|IZIN|TANDA TERIMA|INFORMASI|GAGAL|TERAKHIR",
				"PARTNER|NAME|STATE|SCOPES|RECEIPTS|NEWS|ERRORS|LAST"), rows)
		})
}

func (a Commands) showApp(p client.App, err error) error {
	if err != nil {
		return err
	}
	facts := []string{a.T("Mitra", "Partner"), p.Name, a.T("Status", "State"), a.appState(p), a.T("Tujuan", "Purpose"), p.Purpose,
		a.T("Izin", "Scopes"), strings.Join(p.Scopes, ",")}
	for _, t := range p.Tokens {
		facts = append(facts,
			a.T("Kunci", "Token"), strings.TrimSpace(t.ID+a.T(" sampai ", " until ")+a.Time(t.Expires)+" "+t.Through),
			a.T("Rahasia, tampil sekali", "Secret, shown once"), t.Secret)
	}
	for _, e := range p.Use.LastErrors {
		facts = append(facts, a.Time(e.At),
			strings.TrimSpace(strings.Join(append([]string{e.Route, strconv.Itoa(e.Status), e.Words}, e.Fields...), " ")))
	}
	return a.Facts(p, facts...)
}

func (a Commands) appAllow() *cobra.Command {
	var in client.AppTerms
	cmd := a.SignedInCommand("allow PARTNER", a.T("Tentukan apa yang boleh dilakukannya, dan untuk apa", "Say what it may do, and for what purpose"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return a.showApp(c.SetAppTerms(ctx, args[0], in))
		})
	cmd.Flags().StringVar(&in.Purpose, "purpose", "", a.T("untuk apa; tercatat di jejak", "why it gets data; stands in the audit trail"))
	cmd.Flags().StringSliceVar(&in.Scopes, "scope", []string{}, "referrals, requests, fhir, changes, results, directory, months, central")
	return cmd
}

func (a Commands) appToken() *cobra.Command {
	var in client.NewAppToken
	cmd := a.SignedInCommand("token PARTNER", a.T("Beri kunci baru; yang lama berlaku 7 hari lagi", "Give a new token; the one before goes on for 7 days"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return a.showApp(c.AddAppToken(ctx, args[0], in))
		})
	cmd.Flags().IntVar(&in.Days, "days", 0, a.T("masa berlaku, 1 sampai 730; tanpa ini 365", "how long it lasts, 1 to 730; without it 365"))
	cmd.Flags().StringVar(&in.Through, "through", "", a.T("terima loket pusat di balai lain, seperti SRK/M00004", "admit a central counter at another balai instead, as SRK/M00004"))
	return cmd
}

func (a Commands) appOff() *cobra.Command {
	var only string
	cmd := a.SignedInCommand("off PARTNER", a.T("Matikan: semua kuncinya langsung berakhir", "Switch it off: all its tokens end at once"),
		func(ctx context.Context, c *client.Client, args []string) error {
			if only != "" {
				return a.showApp(c.RevokeAppToken(ctx, args[0], only))
			}
			return a.showApp(c.SwitchAppOff(ctx, args[0]))
		})
	cmd.Flags().StringVar(&only, "only", "", a.T("akhiri hanya kunci dengan id ini", "end only the token with this id"))
	return cmd
}

func (a Commands) appOpenData() *cobra.Command {
	var off bool
	cmd := a.SignedInCommand("open-data", a.T("Izinkan siapa pun membaca direktori semua balai", "Let everybody read the directory of all balai"),
		func(ctx context.Context, c *client.Client, _ []string) error {
			return c.SetOpenData(ctx, client.OpenDataInput{On: !off})
		})
	cmd.Flags().BoolVar(&off, "off", false, a.T("tutup lagi", "end that"))
	return cmd
}
