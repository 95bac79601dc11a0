package privacycmd

import (
	"context"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

func (a Commands) AuditCommand() *cobra.Command {
	var q client.AuditQuery
	cmd := &cobra.Command{
		Use: "audit", Short: a.T("Siapa membaca atau mengubah apa", "Who read or changed what"), Args: cobra.NoArgs,
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, _ []string) (err error) {
			if q.Case != "" {
				if q.Case, err = a.CaseID(ctx, c, q.Case); err != nil {
					return err
				}
			}
			if q.User != "" && !cli.IsID(q.User) {
				return exit.Usagef("--user", "%s", a.T("bukan id akun", "is not the id of an account"))
			}
			p, err := c.Audit(ctx, q)
			if err != nil {
				return err
			}
			var rows [][]string
			for _, l := range p.Items {
				rows = append(rows, []string{format.Number(l.Seq), a.Time(l.At), l.Name, l.Role, l.Act, l.What, format.Prefix(l.Case, 8), l.Outcome})
			}
			columns := a.Columns("NO|WAKTU|NAMA|PERAN|TINDAKAN|BAGIAN|KASUS|HASIL", "NO|TIME|NAME|ROLE|ACT|PART|CASE|OUTCOME")
			return a.ShowPage(p, p.Next, columns, rows)
		}),
	}
	f := cmd.Flags()
	f.StringVar(&q.Case, "case", "", a.T("satu kasus", "one case"))
	f.StringVar(&q.User, "user", "", a.T("id akun", "id of an account"))
	a.CursorFlag(cmd, &q.Cursor)
	q.Limit = f.Int("limit", 50, "1-100")
	return cmd
}
