package main

import (
	"context"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a *app) showPublicPort(p client.PublicPort, err error) error {
	if err != nil {
		return err
	}
	facts := []string{a.t("Sakelar", "Switch"), yesNo(p.On, "on", "off"), a.t("Alamat", "Address"), p.Address}
	if through := p.Passage; through != nil {
		facts = append(facts, a.t("Lewat", "Through"), through.Carrier+": "+through.State, "CAA", through.Record,
			a.t("CAA terlihat", "CAA was seen"), yesNo(through.Bound, a.t("ya", "yes"), a.t("tidak", "no")),
			a.t("Risiko diterima", "Risk accepted"), yesNo(through.RiskAccepted, a.t("ya", "yes"), a.t("tidak", "no")))
	}
	if p.Untrusted {
		a.tell("%s", a.paint(amber, a.t("Peramban pengunjung belum memercayai sertifikat port ini. Ia perlu public-acme atau public-certificate.",
			"The browsers of visitors do not trust the certificate of this port yet. It needs public-acme or public-certificate.")))
	}
	return a.facts(p, facts...)
}

func (a *app) publicRisk() *cobra.Command {
	var in client.PublicRiskBody
	var withdraw bool
	cmd := a.signedInVerb("risk", a.t("Izinkan pengunjung lewat balai lain tanpa catatan CAA (kepala balai)", "Let visitors come through another balai without a CAA record (the head)"),
		func(ctx context.Context, c *client.Client, _ []string) error {
			if (in.Words == "") != withdraw {
				return usage("--words", "%s", a.t("tanpa CAA, balai penerus dapat menyamar sebagai balai ini dan membaca kiriman pengunjung. Beri --words 'saya menerima risikonya', atau --withdraw",
					"without CAA the carrier could pose as this balai and read what visitors send. Give --words 'I accept the risk', or --withdraw"))
			}
			return a.showPublicPort(c.AcceptPublicRisk(ctx, in))
		})
	cmd.Flags().StringVar(&in.Words, "words", "", a.t("saya menerima risikonya", "I accept the risk"))
	cmd.Flags().BoolVar(&withdraw, "withdraw", false, a.t("tarik kembali", "take it back"))
	return cmd
}
