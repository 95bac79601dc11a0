package casecmd

import (
	"context"
	"io"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/referrals/programme"
)

func (a Commands) ProposalCommand() *cobra.Command {
	return a.Group("proposal", a.T("Usulkan orang untuk program sosial dan adminduk", "Propose people for programmes and identity papers"),
		a.proposalList(), a.proposalAdd(), a.proposalSign(), a.proposalAnswer(),
		a.SignedInCommand("show ID", a.T("Satu usulan", "One proposal"),
			func(ctx context.Context, c *client.Client, args []string) error {
				return a.showProposal(c.GetProposal(ctx, args[0]))
			}),
		a.SignedInCommand("annex ID", a.T("Daftar nama untuk instansi, sebagai CSV", "The list of names for the office, as CSV"),
			func(ctx context.Context, c *client.Client, args []string) error {
				return a.PrintFile(c.GetProposalAnnexCSV(ctx, args[0]))
			}))
}

func (a Commands) proposalColumns() []string {
	return a.Columns("ID|PROGRAM|INSTANSI|ORANG|STATUS|BATAS", "ID|PROGRAMME|OFFICE|PEOPLE|STATE|DUE")
}

func (a Commands) proposalRow(p client.Proposal) []string {
	return []string{p.ID, p.Programme, p.Office, format.Number(len(p.People)), programme.StateName(p.State, domain.Language(a.Lang)), p.Due}
}

func (a Commands) showProposal(p client.Proposal, err error) error {
	if err != nil {
		return err
	}
	var rows [][]string
	for _, n := range p.People {
		rows = append(rows, []string{n.Number, n.Name, programme.StateName(n.State, domain.Language(a.Lang)), a.Translate(n.Obstacle)})
	}
	a.Tell("%s", format.Plain(p.Programme+", "+p.Office))
	return a.Show(p, a.Columns("KASUS|NAMA|STATUS|HALANGAN", "CASE|NAME|STATE|OBSTACLE"), rows)
}

func (a Commands) proposalList() *cobra.Command {
	var q client.ListProposalsCSVQuery
	cmd := cli.List[client.Proposal]{
		Page: func(ctx context.Context, c *client.Client, cursor string) (client.Page[client.Proposal], error) {
			list, err := c.ListProposals(ctx, client.ListProposalsQuery{State: q.State, Programme: q.Programme, Cursor: cursor})
			return client.Page[client.Proposal]{Items: list.Items, Next: list.Next}, err
		},
		CSV:     func(ctx context.Context, c *client.Client) (io.ReadCloser, error) { return c.ListProposalsCSV(ctx, q) },
		Columns: a.proposalColumns(),
		Row:     a.proposalRow,
	}.Command(a.App, "list", a.T("Usulan, yang lewat batas dulu", "Proposals, the overdue first"))
	cmd.Flags().StringVar(&q.State, "state", "", "draft, sent, overdue, done")
	cmd.Flags().StringVar(&q.Programme, "programme", "", a.T("hanya program ini", "only this programme"))
	return cmd
}

func (a Commands) nomineeIDs(ctx context.Context, c *client.Client, refs []string) (ids []string, err error) {
	a.NameField("cases", "CASE")
	for _, ref := range refs {
		id, err := a.CaseID(ctx, c, ref)
		if err != nil {
			return nil, err
		}
		ids = append(ids, id)
	}
	return ids, nil
}

func (a Commands) proposalAdd() *cobra.Command {
	var in client.NewProposal
	cmd := a.SignedInCommand("add CASE...", a.T("Usulkan satu orang atau lebih", "Propose one or more people"),
		func(ctx context.Context, c *client.Client, args []string) (err error) {
			if in.Cases, err = a.nomineeIDs(ctx, c, args); err != nil {
				return err
			}
			made, err := c.ProposePeople(ctx, in)
			if err != nil {
				return err
			}
			var rows [][]string
			for _, p := range made.Items {
				rows = append(rows, a.proposalRow(p))
			}
			return a.Show(made, a.proposalColumns(), rows)
		})
	f := cmd.Flags()
	f.StringVar(&in.Programme, "programme", "", "PKH, Sembako, PBI-JK, DTSEN, nik, ktp, kk, akta, ...")
	f.StringVar(&in.Partner, "partner", "", a.T("kode instansi, misalnya M00001", "code of the office, such as M00001"))
	f.StringVar(&in.Basis, "basis", "", a.T("dasar selain persetujuan", "a legal basis other than consent"))
	f.StringVar(&in.BasisWhy, "basis-why", "", a.T("alasan dasar itu", "why that basis holds"))
	return cmd
}

func (a Commands) proposalSign() *cobra.Command {
	var in client.ProposalSigning
	cmd := a.SignedInCommand("sign ID", a.T("Tanda tangani surat usulan", "Sign the letter of a proposal"),
		func(ctx context.Context, c *client.Client, args []string) error {
			p, err := c.GetProposal(ctx, args[0])
			if err != nil {
				return err
			}
			return a.showProposal(c.SignProposal(ctx, p.ID, p.Version, in))
		})
	cmd.Flags().StringVar(&in.Due, "due", "", a.T("batas jawaban, misalnya 2027-01-31", "when the answer is due, such as 2027-01-31"))
	return cmd
}

func (a Commands) proposalAnswer() *cobra.Command {
	var in client.ProposalAnswer
	cmd := a.SignedInCommand("answer ID CASE...", a.T("Catat jawaban, atau tarik usulan", "Enter the answer, or withdraw people"),
		func(ctx context.Context, c *client.Client, args []string) (err error) {
			if in.Cases, err = a.nomineeIDs(ctx, c, args[1:]); err != nil {
				return err
			}
			return c.AnswerProposal(ctx, args[0], in)
		})
	cmd.Flags().StringVar(&in.Answer, "answer", "", "granted, refused, withdrawn")
	cmd.Flags().StringVar(&in.Day, "day", "", a.T("tanggal jawaban, bila bukan hari ini", "day of the answer, if not today"))
	cmd.Flags().StringVar(&in.Remark, "remark", "", a.T("keterangan, tanpa nama", "a remark, without names"))
	return cmd
}
