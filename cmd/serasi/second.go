package main

import (
	"cmp"
	"context"
	"strings"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a *app) secondVerb() *cobra.Command {
	return a.group("second", a.t("Jadi orang kedua untuk yang tidak boleh dilakukan admin IT sendirian", "Be the second person for what an admin IT may not do alone"),
		a.secondList(), a.secondAnswer("confirm", a.t("Konfirmasi: yang meminta boleh melakukannya satu kali", "Confirm: who asked may do it, once")),
		a.secondAnswer("refuse", a.t("Tolak, atau tarik kembali permintaan sendiri", "Refuse, or take back what you asked")))
}

func (a *app) secondList() *cobra.Command {
	return &cobra.Command{
		Use:   "list",
		Args:  cobra.NoArgs,
		Short: a.t("Yang menunggu orang kedua, yang terbaru dahulu", "What waits for a second person, newest first"),
		RunE: a.asUser(func(ctx context.Context, c *client.Client, _ []string) error {
			all, err := c.ListSeconds(ctx)
			if err != nil {
				return err
			}
			var rows [][]string
			for _, s := range all.Items {
				rows = append(rows, []string{s.ID, s.Act, cmp.Or(s.Name, s.About), s.Asker, when(s.Asked), a.secondState(s)})
			}
			columns := a.columns("ID|APA|UNTUK|DIMINTA OLEH|DIMINTA|KEADAAN", "ID|WHAT|FOR|ASKED BY|ASKED|STATE")
			return a.show(all, columns, rows)
		}),
	}
}

// secondAnswer answers the one with that id; without an id the only one that waits.
func (a *app) secondAnswer(answer, short string) *cobra.Command {
	return &cobra.Command{
		Use: answer + " [ID]", Args: cobra.MaximumNArgs(1), Short: short,
		RunE: a.asUser(func(ctx context.Context, c *client.Client, args []string) error {
			all, err := c.ListSeconds(ctx)
			if err != nil {
				return err
			}
			var found []client.Second
			for _, s := range all.Items {
				if len(args) == 0 && s.Confirmed.IsZero() && s.Refused.IsZero() || len(args) > 0 && len(args[0]) > 3 && strings.HasPrefix(s.ID, args[0]) {
					found = append(found, s)
				}
			}
			if len(found) != 1 {
				return &failure{
					code:  exitFailed,
					words: a.t("sebutkan yang mana", "say which one"),
					hint:  a.t("Lihat: ", "See: ") + a.command("second", "list"),
				}
			}
			send := c.ConfirmSecond
			if answer == "refuse" {
				send = c.RefuseSecond
			}
			s, err := send(ctx, found[0].ID)
			if err != nil {
				return err
			}
			return a.facts(s, "Id", s.ID, a.t("Apa", "What"), s.Act, a.t("Untuk", "For"), cmp.Or(s.Name, s.About), a.t("Diminta oleh", "Asked by"), s.Asker,
				a.t("Keadaan", "State"), a.secondState(s), a.t("Kode untuk pemiliknya", "Code for its owner"), s.Code)
		}),
	}
}

func (a *app) secondState(s client.Second) string {
	switch {
	case !s.Refused.IsZero():
		return a.t("ditolak", "refused")
	case s.Code != "":
		return a.t("dikonfirmasi; kode untuk pemiliknya: ", "confirmed; code for its owner: ") + s.Code
	case !s.Used.IsZero():
		return a.t("sudah dilakukan", "done")
	case !s.Confirmed.IsZero():
		return a.t("dikonfirmasi, boleh dilakukan", "confirmed, may be done")
	}
	return a.t("menunggu", "waits")
}
