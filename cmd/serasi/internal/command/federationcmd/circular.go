package federationcmd

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
	"serasi/node/cluster/multisig"
	"serasi/node/cluster/officer"
	"serasi/node/office/circular"
)

func (a Commands) CircularCommand() *cobra.Command {
	return a.Group("circular", a.T("Edaran: formulir, dasar hukum, layanan dan hari libur untuk semua balai", "Circulars: forms, laws, services and holidays for all balai"),
		a.SignedInCommand("list", a.T("Yang berlaku, dan yang menunggu tanda tangan", "What is in force, and what waits for signatures"), a.listCirculars),
		a.SignedInCommand("file ID", a.T("Cetak berkas sebuah edaran", "Print the file of a circular"), func(ctx context.Context, c *client.Client, args []string) error {
			_, x, err := a.circularNamed(ctx, c, args[0])
			if err == nil {
				_, err = a.Stdout.Write(x.File)
			}
			return err
		}),
		a.SignedInCommand("show ID", a.T("Satu edaran, dan balai yang sudah memilikinya", "One circular, and which balai have it"),
			a.showCircular),
		a.circularPublish(), a.circularSign(), a.circularWithdraw())
}

func (a Commands) listCirculars(ctx context.Context, c *client.Client, _ []string) error {
	all, err := c.ListCirculars(ctx)
	if err != nil {
		return err
	}
	err = a.showCirculars(all, all.Items...)
	if len(all.Items) == 0 {
		a.Tell("%s", a.T("Admin pusat belum menerbitkan edaran.", "The federation officers have published no circular yet."))
	}
	if len(all.Differ) > 0 {
		a.Tell(a.T("Belum memakai edaran yang sama: %s", "Not on the same circulars yet: %s"), format.List(all.Differ))
	}
	return err
}

func (a Commands) showCircular(ctx context.Context, c *client.Client, args []string) error {
	_, x, err := a.circularNamed(ctx, c, args[0])
	if err != nil {
		return err
	}
	facts := []string{"Id", x.ID, a.T("Judul", "Title"), x.Title, a.T("Jenis", "Kind"), x.Kind, a.T("Status", "State"), x.State}
	if r := x.Reach; r != nil {
		facts = append(facts, a.T("Sudah ada di", "Balai that have it"), format.List(r.Have),
			a.T("Belum ada di", "Balai that lack it"), format.List(r.Lack), a.T("Belum diketahui", "Not known"), format.List(r.Unknown))
	}
	return a.Facts(x, facts...)
}

func (a Commands) showCirculars(whole any, list ...client.Circular) error {
	states := map[string]string{
		circular.Gathering:  a.T("menunggu tanda tangan", "gathering"),
		circular.Published:  a.T("terbit", "published"),
		circular.Replaced:   a.T("diganti", "replaced"),
		circular.Withdrawn:  a.T("ditarik", "withdrawn"),
		circular.Unreadable: a.T("perlu program lebih baru", "needs a later program"),
	}
	var rows [][]string
	for _, x := range list {
		rows = append(rows, []string{format.Prefix(x.ID, 8), x.Kind, x.Name, format.Number(x.Version), states[x.State], fmt.Sprintf("%d / %d", x.Signatures, x.Needed), x.Title})
	}
	err := a.Show(whole, a.Columns("ID|JENIS|NAMA|VERSI|STATUS|TANDA TANGAN|JUDUL", "ID|KIND|NAME|VERSION|STATE|SIGNATURES|TITLE"), rows)
	for _, x := range list {
		switch {
		case x.Clash && x.State == circular.Published:
			a.Tell(a.Paint(terminal.Amber, a.T("%.8s: dua teks terbit sebagai versi yang sama; terbitkan versi berikutnya", "%.8s: two texts were published as one version; publish the next")), x.ID)
		case x.Signatures < x.Needed && x.State != circular.Replaced && x.State != circular.Withdrawn:
			a.Tell(a.T("Perlu %d tanda tangan lagi agar sampai ke semua balai. Admin pusat, di server mana pun: serasi circular sign %.8s",
				"%d more signatures are needed for it to reach all balai. Officers, at any node: serasi circular sign %.8s"), x.Needed-x.Signatures, x.ID)
		}
	}
	return err
}

// circularNamed finds a circular by the beginning of its id.
func (a Commands) circularNamed(ctx context.Context, c *client.Client, id string) (all client.Circulars, x client.CircularView, err error) {
	if all, err = c.ListCirculars(ctx); err != nil {
		return all, x, err
	}
	named := slices.DeleteFunc(slices.Clone(all.Items), func(x client.Circular) bool { return !strings.HasPrefix(x.ID, id) })
	if len(named) != 1 {
		return all, x, &exit.Error{
			Code:    exit.Usage,
			Message: fmt.Sprintf(a.T("%d edaran di server ini berawalan %q", "%d circulars at this node begin with %q"), len(named), id),
			Hint:    a.T("Lihat: ", "See: ") + a.CommandLine("circular", "list"),
		}
	}
	x, err = c.GetCircular(ctx, named[0].ID)
	return all, x, err
}

func (a Commands) circularPublish() *cobra.Command {
	var v vote
	var title string
	short := a.T("Tanda tangani berkas sebagai edaran; KIND: form, laws, services atau holidays", "Sign a file as a circular; KIND is form, laws, services or holidays")
	cmd := a.SignedInCommand("publish KIND FILE", short, func(ctx context.Context, c *client.Client, args []string) error {
		file, err := files.ReadAtMost(args[1], circular.MaxFile+1)
		if err != nil {
			return exit.Usagef("FILE", "%s", exit.Reason(err))
		}
		if err := a.Need(&title, "title", a.T("Judul edaran", "Title of the circular")); err != nil {
			return err
		}
		file, err = circular.Prepare(args[0], file)
		if err != nil {
			return err
		}
		a.NameField("kind", "KIND")
		t, err := circular.Compose(args[0], title, file, time.Now())
		if err != nil {
			return err
		}
		all, err := cli.Convert[circular.Circulars](c.ListCirculars(ctx))
		if err != nil {
			return err
		}
		return a.signCircular(ctx, c, all.PaperFor(t, file), v)
	})
	cmd.Flags().StringVar(&title, "title", "", a.T("judul yang dibaca kepala balai", "the title that heads read"))
	a.officerFlags(cmd, &v)
	return cmd
}

func (a Commands) circularSign() *cobra.Command {
	var v vote
	short := a.T("Tanda tangani edaran yang diajukan admin pusat lain", "Sign a circular that another officer has proposed")
	cmd := a.SignedInCommand("sign ID", short, func(ctx context.Context, c *client.Client, args []string) error {
		all, x, err := a.circularNamed(ctx, c, args[0])
		if err != nil {
			return err
		}
		if t, _ := circular.ParseText(x.Text); !strings.HasPrefix(t.ID(), args[0]) {
			return a.notAsSaid()
		}
		return a.signCircular(ctx, c, circular.Paper{Federation: all.Council.Federation, Text: x.Text, File: x.File}, v)
	})
	a.officerFlags(cmd, &v)
	return cmd
}

func (a Commands) circularWithdraw() *cobra.Command {
	var v vote
	short := a.T("Tarik edaran yang sudah terbit (k admin pusat)", "Withdraw a published circular (federation officers decide)")
	cmd := a.SignedInCommand("withdraw ID", short, func(ctx context.Context, c *client.Client, args []string) error {
		_, target, err := a.circularNamed(ctx, c, args[0])
		if err != nil {
			return err
		}
		paper, err := cli.Convert[circular.Paper](c.ProposeCircularWithdrawal(ctx, target.ID))
		if err != nil {
			return err
		}
		if t, _ := circular.ParseText(paper.Text); t.Kind != circular.Withdrawal || t.Name != target.ID {
			return a.notAsSaid()
		}
		return a.signCircular(ctx, c, paper, v)
	})
	a.officerFlags(cmd, &v)
	return cmd
}

func (a Commands) notAsSaid() error {
	return exit.New(a.T("yang akan ditandatangani tidak sama dengan yang dikatakan server ini: jangan percayai server ini",
		"what is to be signed is not what this node says it is: do not trust this node"))
}

func (a Commands) signCircular(ctx context.Context, c *client.Client, p circular.Paper, v vote) error {
	if _, _, err := p.Read(); err != nil {
		return err
	}
	text := multisig.Text{Federation: p.Federation, Purpose: circular.Purpose, Body: p.Text}
	if v.request != "" {
		return a.thenSubmit(a.requestTexts(ctx, c, v.request, p.File, text))
	}
	answer, err := a.officerTerminal().Approve(officer.Request{Texts: []multisig.Text{text}, File: p.File}, v.officer, v.pass)
	if err != nil {
		return err
	}
	a.NameField("body.approval", "--officer")
	x, err := c.SignCircular(ctx, client.CircularSignature{Text: p.Text, Approval: client.OfficerApproval(answer.TextApproval(0)), File: p.File})
	if err != nil {
		return err
	}
	return a.showCirculars(x, x)
}
