package intakecmd

import (
	"context"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
)

func (a Commands) showPublicPort(p client.PublicPort, err error) error {
	if err != nil {
		return err
	}
	facts := []string{a.T("Sakelar", "Switch"), format.Either(p.On, "on", "off"), a.T("Alamat", "Address"), p.Address}
	if through := p.Passage; through != nil {
		facts = append(facts, a.T("Lewat", "Through"), through.Carrier+": "+through.State, "CAA", through.Record,
			a.T("CAA terlihat", "CAA was seen"), format.Either(through.Bound, a.T("ya", "yes"), a.T("tidak", "no")),
			a.T("Risiko diterima", "Risk accepted"), format.Either(through.RiskAccepted, a.T("ya", "yes"), a.T("tidak", "no")))
	}
	if p.Untrusted {
		a.Tell("%s", a.Paint(terminal.Amber, a.T("Peramban pengunjung belum memercayai sertifikat port ini. Isi public-acme atau public-certificate.",
			"The browsers of visitors do not trust the certificate of this port yet. It needs public-acme or public-certificate.")))
	}
	return a.Facts(p, facts...)
}

func (a Commands) publicRisk() *cobra.Command {
	var in client.PublicRiskBody
	var withdraw bool
	cmd := a.SignedInCommand("risk", a.T("Izinkan pengunjung lewat balai lain tanpa catatan CAA (kepala balai)", "Let visitors come through another balai without a CAA record (the head)"),
		func(ctx context.Context, c *client.Client, _ []string) error {
			if (in.Words == "") != withdraw {
				return exit.Usagef("--words", "%s", a.T("tanpa CAA, balai penerus dapat menyamar sebagai balai ini dan membaca kiriman pengunjung. Beri --words 'saya menerima risikonya', atau --withdraw",
					"without CAA the relay could pose as this balai and read what visitors send. Give --words 'I accept the risk', or --withdraw"))
			}
			return a.showPublicPort(c.AcceptPublicRisk(ctx, in))
		})
	cmd.Flags().StringVar(&in.Words, "words", "", a.T("saya menerima risikonya", "I accept the risk"))
	cmd.Flags().BoolVar(&withdraw, "withdraw", false, a.T("tarik kembali", "take it back"))
	return cmd
}

func (a Commands) PublicCommand() *cobra.Command {
	show := a.showPublicPort
	set := func(on bool) cli.Action[[]string] {
		return func(ctx context.Context, c *client.Client, _ []string) error {
			return show(c.SwitchPublicPort(ctx, client.PortSwitchBody{On: on}))
		}
	}
	return a.Group("public", a.T("Port untuk keluarga dan mitra", "The port for families and partners"),
		a.SignedInCommand("show", a.T("Terbuka atau tidak, dan di mana", "Whether it is open, and where"),
			func(ctx context.Context, c *client.Client, _ []string) error { return show(c.GetPublicPort(ctx)) }),
		a.SignedInCommand("on", a.T("Buka (kepala balai)", "Open it (the head)"), set(true)),
		a.SignedInCommand("off", a.T("Tutup (kepala balai)", "Close it (the head)"), set(false)),
		a.publicRisk(), a.publicHours())
}
