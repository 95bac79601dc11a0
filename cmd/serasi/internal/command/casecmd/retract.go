package casecmd

import (
	"cmp"
	"context"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a Commands) caseRetract() *cobra.Command {
	var in client.NewRetraction
	var query client.ListEntriesQuery
	var agree, undo string
	var marked bool
	cmd := &cobra.Command{
		Use: "retract CASE",
		Short: a.T("Tandai entri sebagai salah input; tanpa opsi: daftar entri",
			"Mark an entry as entered in error; without flags: list entries"),
		Args: cobra.ExactArgs(1),
		RunE: a.OnCase(func(ctx context.Context, c *client.Client, id string) error {
			switch {
			case in != client.NewRetraction{}:
				return a.showRetraction(c.RetractEntry(ctx, id, in))
			case agree != "" || undo != "":
				return a.showRetraction(c.ReviewRetraction(ctx, id, cmp.Or(agree, undo), client.RetractionReview{Undo: undo != ""}))
			case marked:
				page, err := c.ListRetractions(ctx, id)
				if err != nil {
					return err
				}
				return a.showRetractions(page, page.Items...)
			}
			return a.listEntries(ctx, c, id, query)
		}),
	}
	f := cmd.Flags()
	f.StringVar(&query.Kind, "kind", "", a.T("hanya jenis ini, mis. documents", "list only this kind, such as documents"))
	f.StringVar(&in.Entry, "entry", "", a.T("ID entri yang salah", "id of the wrong entry"))
	f.StringVar(&in.Reason, "reason", "", "wrong-person, wrong-content, duplicate")
	f.StringVar(&in.Why, "why", "", a.T("keterangan untuk supervisor", "more words for the supervisor"))
	f.StringVar(&in.MoveTo, "move-to", "", a.T("pindahkan catatan atau dokumen ke kasus ini", "move the note or document to this case"))
	f.IntVar(&in.Doses, "doses", 0, a.T("jumlah dosis hari itu; semuanya dikeluarkan", "how many doses that day has; all of them go"))
	f.BoolVar(&marked, "marked", false, a.T("daftar yang sudah ditandai", "list what was marked"))
	f.StringVar(&agree, "agree", "", a.T("setujui penandaan dengan ID ini", "agree to the marking with this id"))
	f.StringVar(&undo, "undo", "", a.T("batalkan penandaan dengan ID ini; perlu dua orang", "undo this marking; takes two people"))
	cmd.MarkFlagsRequiredTogether("entry", "reason")
	cmd.MarkFlagsMutuallyExclusive("entry", "kind", "marked", "agree", "undo")
	return cmd
}

func (a Commands) listEntries(ctx context.Context, c *client.Client, id string, query client.ListEntriesQuery) error {
	all, err := c.ListEntries(ctx, id, query)
	for err == nil && all.Next != "" {
		earlier := all.Items
		query.Cursor = all.Next
		all, err = c.ListEntries(ctx, id, query)
		all.Items = append(earlier, all.Items...)
	}
	if err != nil {
		return err
	}
	var rows [][]string
	for _, e := range all.Items {
		rows = append(rows, []string{e.ID, cmp.Or(e.Claim, e.Kind), a.Day(e.Written), e.Text})
	}
	return a.Show(all, a.Columns("ID|JENIS|DITULIS|ISI", "ID|KIND|WRITTEN|TEXT"), rows)
}

func (a Commands) showRetraction(r client.Retraction, err error) error {
	if err != nil {
		return err
	}
	return a.showRetractions(r, r)
}

func (a Commands) showRetractions(whole any, list ...client.Retraction) error {
	var rows [][]string
	for _, r := range list {
		rows = append(rows, []string{r.ID, cmp.Or(r.Claim, r.Kind), r.Reason, r.State, a.Day(r.Until)})
	}
	return a.Show(whole, a.Columns("ID|JENIS|ALASAN|STATUS|BATAS PEMBATALAN", "ID|KIND|REASON|STATE|UNDO UNTIL"), rows)
}
