package main

import (
	"context"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a *app) partnerAppVerb() *cobra.Command {
	return a.group("app", a.t("Aplikasi mitra: izin, kunci, yang diberikan kepadanya", "Programs of partners: scopes, tokens, what each was given"),
		a.appList(), a.appAllow(), a.appToken(), a.appOff(), a.appOpenData(), a.appWebhook(), a.appDeliveries(),
		a.signedInVerb("show PARTNER", a.t("Satu aplikasi, kuncinya, dan kesalahan terakhirnya", "One program, its tokens and its last errors"),
			func(ctx context.Context, c *client.Client, args []string) error {
				return a.showApp(c.GetApp(ctx, args[0]))
			}))
}

func (a *app) appState(p client.App) string {
	if p.On {
		return a.t("aktif", "on")
	}
	return a.t("mati", "off")
}

func (a *app) appList() *cobra.Command {
	return a.signedInVerb("list", a.t("Semua aplikasi, dan yang diberikan dalam 30 hari", "All programs, and what they were given in 30 days"),
		func(ctx context.Context, c *client.Client, _ []string) error {
			all, err := c.ListApps(ctx)
			if err != nil {
				return err
			}
			var rows [][]string
			for _, p := range all.Items {
				rows = append(rows, []string{
					p.Partner, p.Name, a.appState(p), strings.Join(p.Scopes, ","),
					strconv.Itoa(p.Use.Receipts), strconv.Itoa(p.Use.News), strconv.Itoa(p.Use.Errors), when(p.Use.Last),
				})
			}
			return a.show(all, a.columns("MITRA|NAMA|KEADAAN|IZIN|TANDA TERIMA|KABAR|GAGAL|TERAKHIR", "PARTNER|NAME|STATE|SCOPES|RECEIPTS|NEWS|ERRORS|LAST"), rows)
		})
}

func (a *app) showApp(p client.App, err error) error {
	if err != nil {
		return err
	}
	facts := []string{a.t("Mitra", "Partner"), p.Name, a.t("Keadaan", "State"), a.appState(p), a.t("Tujuan", "Purpose"), p.Purpose, a.t("Izin", "Scopes"), strings.Join(p.Scopes, ",")}
	for _, t := range p.Tokens {
		facts = append(facts,
			a.t("Kunci", "Token"), strings.TrimSpace(t.ID+a.t(" sampai ", " until ")+when(t.Expires)+" "+t.Through),
			a.t("Rahasia, tampil sekali", "Secret, shown once"), t.Secret)
	}
	for _, e := range p.Use.LastErrors {
		facts = append(facts, when(e.At), strings.TrimSpace(strings.Join(append([]string{e.Route, strconv.Itoa(e.Status), e.Words}, e.Fields...), " ")))
	}
	return a.facts(p, facts...)
}

func (a *app) appAllow() *cobra.Command {
	var in client.AppTerms
	cmd := a.signedInVerb("allow PARTNER", a.t("Tentukan apa yang boleh dilakukannya, dan untuk apa", "Say what it may do, and for what purpose"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return a.showApp(c.SetAppTerms(ctx, args[0], in))
		})
	cmd.Flags().StringVar(&in.Purpose, "purpose", "", a.t("untuk apa; tercatat di jejak", "why it gets data; stands in the audit trail"))
	cmd.Flags().StringSliceVar(&in.Scopes, "scope", []string{}, "referrals, requests, fhir, changes, results, directory, months, central")
	return cmd
}

func (a *app) appToken() *cobra.Command {
	var in client.NewAppToken
	cmd := a.signedInVerb("token PARTNER", a.t("Beri kunci baru; yang lama berlaku 7 hari lagi", "Give a new token; the one before goes on for 7 days"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return a.showApp(c.AddAppToken(ctx, args[0], in))
		})
	cmd.Flags().IntVar(&in.Days, "days", 0, a.t("masa berlaku, 1 sampai 730; tanpa ini 365", "how long it lasts, 1 to 730; without it 365"))
	cmd.Flags().StringVar(&in.Through, "through", "", a.t("terima loket pusat di balai lain, seperti SRK/M00004", "admit a central counter at another balai instead, as SRK/M00004"))
	return cmd
}

func (a *app) appOff() *cobra.Command {
	var only string
	cmd := a.signedInVerb("off PARTNER", a.t("Matikan: semua kuncinya langsung berakhir", "Switch it off: all its tokens end at once"),
		func(ctx context.Context, c *client.Client, args []string) error {
			if only != "" {
				return a.showApp(c.RevokeAppToken(ctx, args[0], only))
			}
			return a.showApp(c.SwitchAppOff(ctx, args[0]))
		})
	cmd.Flags().StringVar(&only, "only", "", a.t("akhiri hanya kunci dengan id ini", "end only the token with this id"))
	return cmd
}

func (a *app) appOpenData() *cobra.Command {
	var off bool
	cmd := a.signedInVerb("open-data", a.t("Izinkan siapa pun membaca direktori semua balai", "Let everybody read the directory of all balai"),
		func(ctx context.Context, c *client.Client, _ []string) error {
			return c.SetOpenData(ctx, client.OpenDataInput{On: !off})
		})
	cmd.Flags().BoolVar(&off, "off", false, a.t("tutup lagi", "end that"))
	return cmd
}
