package main

import (
	"context"

	"github.com/spf13/cobra"

	"serasi/node"
	"serasi/node/client"
)

func (a *app) todayVerb() *cobra.Command {
	var q client.ListErrandsQuery
	cmd := &cobra.Command{
		Use:   "today",
		Short: a.t("Yang menunggu Anda, yang mendesak dulu", "What waits for you, the urgent first"),
		Args:  cobra.NoArgs,
		RunE: a.asUser(func(ctx context.Context, c *client.Client, _ []string) error {
			return a.showErrands(convert[node.Errands](c.ListErrands(ctx, q)))
		}),
	}
	q.Limit = cmd.Flags().Int("limit", 50, a.t("paling banyak, 1 sampai 200", "at most, 1 to 200"))
	cmd.Flags().StringVar(&q.Cursor, "cursor", "", a.t("lanjutan dari daftar sebelumnya", "where the list before ended"))
	return cmd
}

func (a *app) showErrands(page node.Errands, err error) error {
	if err != nil {
		return err
	}
	var rows [][]string
	for _, e := range page.Items {
		what, about := node.ErrandWords(node.Language(a.lang), e)
		rows = append(rows, []string{a.code(string(e.Urgency)), when(e.Due), what, about})
	}
	if len(rows) == 0 && !page.Partial && a.output == "table" {
		a.tell("%s", a.t("Tidak ada yang menunggu.", "Nothing waits."))
		return nil
	}
	err = a.show(page, a.columns("MENDESAK|BATAS|APA|TENTANG", "URGENT|DUE|WHAT|ABOUT"), rows)
	if page.Partial {
		a.tell("%s", a.t(
			"Daftar ini belum lengkap: cakupan token menyembunyikan sebagian, atau sebagian simpanan tidak terbaca.",
			"This list is not complete: the scopes of the token hide a part, or a part of what is stored could not be read."))
	}
	a.tellNextPage(page.Next)
	return err
}
