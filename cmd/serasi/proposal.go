package main

import (
	"context"
	"io"

	"github.com/spf13/cobra"

	"serasi/node"
	"serasi/node/client"
)

func (a *app) proposalVerb() *cobra.Command {
	return a.group("proposal", a.t("Usulkan orang untuk program sosial dan adminduk", "Propose people for programmes and identity papers"),
		a.proposalList(), a.proposalAdd(), a.proposalSign(), a.proposalAnswer(),
		a.signedInVerb("show ID", a.t("Satu usulan", "One proposal"),
			func(ctx context.Context, c *client.Client, args []string) error {
				return a.showProposal(c.GetProposal(ctx, args[0]))
			}),
		a.signedInVerb("annex ID", a.t("Daftar nama untuk instansi, sebagai CSV", "The list of names for the office, as CSV"),
			func(ctx context.Context, c *client.Client, args []string) error {
				return a.printFile(c.GetProposalAnnexCSV(ctx, args[0]))
			}))
}

func (a *app) proposalColumns() []string {
	return a.columns("ID|PROGRAM|INSTANSI|ORANG|KEADAAN|BATAS", "ID|PROGRAMME|OFFICE|PEOPLE|STATE|DUE")
}

func (a *app) proposalRow(p client.Proposal) []string {
	return []string{p.ID, p.Programme, p.Office, number(len(p.People)), node.ProposalState(p.State, a.lang), p.Due}
}

func (a *app) showProposal(p client.Proposal, err error) error {
	if err != nil {
		return err
	}
	var rows [][]string
	for _, n := range p.People {
		rows = append(rows, []string{n.Number, n.Name, node.ProposalState(n.State, a.lang), a.code(n.Obstacle)})
	}
	a.tell("%s", plainText(p.Programme+", "+p.Office))
	return a.show(p, a.columns("KASUS|NAMA|KEADAAN|HALANGAN", "CASE|NAME|STATE|OBSTACLE"), rows)
}

func (a *app) proposalList() *cobra.Command {
	var q client.ListProposalsCSVQuery
	cmd := listVerb[client.Proposal]{
		page: func(ctx context.Context, c *client.Client, cursor string) (client.Page[client.Proposal], error) {
			list, err := c.ListProposals(ctx, client.ListProposalsQuery{State: q.State, Programme: q.Programme, Cursor: cursor})
			return client.Page[client.Proposal]{Items: list.Items, Next: list.Next}, err
		},
		csv:     func(ctx context.Context, c *client.Client) (io.ReadCloser, error) { return c.ListProposalsCSV(ctx, q) },
		columns: a.proposalColumns(),
		row:     a.proposalRow,
	}.command(a, "list", a.t("Usulan, yang lewat batas dulu", "Proposals, the overdue first"))
	cmd.Flags().StringVar(&q.State, "state", "", "draft, sent, overdue, done")
	cmd.Flags().StringVar(&q.Programme, "programme", "", a.t("hanya program ini", "only this programme"))
	return cmd
}

func (a *app) nomineeIDs(ctx context.Context, c *client.Client, refs []string) (ids []string, err error) {
	a.nameField("cases", "CASE")
	for _, ref := range refs {
		id, err := a.caseID(ctx, c, ref)
		if err != nil {
			return nil, err
		}
		ids = append(ids, id)
	}
	return ids, nil
}

func (a *app) proposalAdd() *cobra.Command {
	var in client.NewProposal
	cmd := a.signedInVerb("add CASE...", a.t("Usulkan satu orang atau lebih", "Propose one or more people"),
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
			return a.show(made, a.proposalColumns(), rows)
		})
	f := cmd.Flags()
	f.StringVar(&in.Programme, "programme", "", "PKH, Sembako, PBI-JK, DTSEN, nik, ktp, kk, akta, ...")
	f.StringVar(&in.Partner, "partner", "", a.t("kode instansi, misalnya M00001", "code of the office, such as M00001"))
	f.StringVar(&in.Basis, "basis", "", a.t("dasar selain persetujuan", "a legal basis other than consent"))
	f.StringVar(&in.BasisWhy, "basis-why", "", a.t("alasan dasar itu", "why that basis holds"))
	return cmd
}

func (a *app) proposalSign() *cobra.Command {
	var in client.ProposalSigning
	cmd := a.signedInVerb("sign ID", a.t("Tanda tangani surat usulan", "Sign the letter of a proposal"),
		func(ctx context.Context, c *client.Client, args []string) error {
			p, err := c.GetProposal(ctx, args[0])
			if err != nil {
				return err
			}
			return a.showProposal(c.SignProposal(ctx, p.ID, p.Version, in))
		})
	cmd.Flags().StringVar(&in.Due, "due", "", a.t("batas jawaban, misalnya 2027-01-31", "when the answer is due, such as 2027-01-31"))
	return cmd
}

func (a *app) proposalAnswer() *cobra.Command {
	var in client.ProposalAnswer
	cmd := a.signedInVerb("answer ID CASE...", a.t("Catat jawaban, atau tarik usulan", "Enter the answer, or withdraw people"),
		func(ctx context.Context, c *client.Client, args []string) (err error) {
			if in.Cases, err = a.nomineeIDs(ctx, c, args[1:]); err != nil {
				return err
			}
			return c.AnswerProposal(ctx, args[0], in)
		})
	cmd.Flags().StringVar(&in.Answer, "answer", "", "granted, refused, withdrawn")
	cmd.Flags().StringVar(&in.Day, "day", "", a.t("tanggal jawaban, bila bukan hari ini", "day of the answer, if not today"))
	cmd.Flags().StringVar(&in.Remark, "remark", "", a.t("keterangan, tanpa nama", "a remark, without names"))
	return cmd
}
