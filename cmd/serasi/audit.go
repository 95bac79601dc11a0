package main

import (
	"context"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a *app) auditVerb() *cobra.Command {
	var q client.AuditQuery
	cmd := &cobra.Command{
		Use: "audit", Short: a.t("Siapa membaca atau mengubah apa", "Who read or changed what"), Args: cobra.NoArgs,
		RunE: a.asUser(func(ctx context.Context, c *client.Client, _ []string) (err error) {
			if q.Case != "" {
				if q.Case, err = a.caseID(ctx, c, q.Case); err != nil {
					return err
				}
			}
			if q.User != "" && !isID(q.User) {
				return usage("--user", "%s", a.t("bukan id akun", "is not the id of an account"))
			}
			p, err := c.Audit(ctx, q)
			if err != nil {
				return err
			}
			var rows [][]string
			for _, l := range p.Items {
				rows = append(rows, []string{number(l.Seq), when(l.At), l.Name, l.Role, l.Act, l.What, prefix(l.Case, 8), l.Outcome})
			}
			columns := a.columns("NO|WAKTU|NAMA|PERAN|TINDAKAN|BAGIAN|KASUS|HASIL", "NO|TIME|NAME|ROLE|ACT|PART|CASE|OUTCOME")
			return a.showPage(p, p.Next, columns, rows)
		}),
	}
	f := cmd.Flags()
	f.StringVar(&q.Case, "case", "", a.t("satu kasus", "one case"))
	f.StringVar(&q.User, "user", "", a.t("id akun", "id of an account"))
	a.cursorFlag(cmd, &q.Cursor)
	q.Limit = f.Int("limit", 50, "1-100")
	return cmd
}
