package privacycmd

import (
	"context"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
	"serasi/node/domain/data/paging"
)

func (a Commands) AuditCommand() *cobra.Command {
	var q client.AuditQuery
	var asCSV bool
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
			if asCSV {
				return a.exportAudit(ctx, c, q)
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
	f.BoolVar(&asCSV, "csv", false, a.T("semua baris yang boleh Anda lihat, sebagai CSV", "all entries that you may see, as CSV"))
	return cmd
}

// exportAudit prints each page as it arrives, because a trail can have millions of entries.
// The newest come first, so the entries that the export itself causes do not prolong it.
func (a Commands) exportAudit(ctx context.Context, c *client.Client, q client.AuditQuery) error {
	const largestPage = 100
	a.BeginDownload()
	q.Limit = new(largestPage)
	rows := [][]paging.Cell{paging.Texts("seq", "at", "user", "name", "role", "via", "token", "act", "what",
		"case", "person", "handoff", "document", "outcome", "why", "prev", "hash")}
	write, written := paging.WriteCSV, 0
	for {
		page, err := c.Audit(ctx, q)
		if err != nil && written > 0 {
			a.Tell(a.T("Ekspor tidak lengkap: berhenti sesudah %d baris.", "The export is incomplete: it stopped after %d entries."), written)
		}
		if err != nil {
			return err
		}
		for _, l := range page.Items {
			rows = append(rows, paging.Texts(strconv.FormatUint(l.Seq, 10), l.At.Format(time.RFC3339Nano), l.User, l.Name, l.Role,
				l.Via, l.Token, l.Act, l.What, l.Case, l.Person, l.Handoff, l.Document, l.Outcome, l.Why, l.Prev, l.Hash))
		}
		if err := write(a.Stdout, ';', rows); err != nil {
			return err
		}
		written += len(page.Items)
		if page.Next == "" {
			a.Tell(a.T("%d baris diekspor.", "Entries exported: %d."), written)
			return nil
		}
		write, rows, q.Cursor = paging.AppendCSV, nil, page.Next
	}
}
