package privacycmd

import (
	"cmp"
	"context"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

func (a Commands) NoticeCommand() *cobra.Command {
	return a.Group("wish",
		a.T("Penarikan, perbaikan dan penghapusan yang diteruskan ke pemegang data", "Data subject requests: withdrawals, corrections and erasures, forwarded to all who hold the data"),
		a.noticeHolders(), a.noticeList(), a.noticeShow(), a.noticeDecide(), a.noticeLetter(), a.noticeReply(), a.noticeSheet())
}

func (a Commands) noticeHolders() *cobra.Command {
	return &cobra.Command{
		Use: "holders CASE", Args: cobra.ExactArgs(1),
		Short: a.T("Balai dan mitra yang memegang data sebuah kasus", "The balai and partners that hold something of a case"),
		RunE: a.OnCase(func(ctx context.Context, c *client.Client, id string) error {
			all, err := c.ListHolders(ctx, id)
			if err != nil {
				return err
			}
			var rows [][]string
			for _, h := range all.Holders {
				rows = append(rows, []string{h.Holder, h.Name, strings.Join(h.Ways, ", "), a.Time(h.Since)})
			}
			return a.Show(all, a.Columns("PEMEGANG|NAMA|MEMEGANG|SEJAK", "HOLDER|NAME|HOLDS|SINCE"), rows)
		}),
	}
}

func (a Commands) noticeList() *cobra.Command {
	var view string
	cmd := cli.List[client.Wish]{
		Page: func(ctx context.Context, c *client.Client, cursor string) (client.Page[client.Wish], error) {
			list, err := c.ListWishes(ctx, client.ListWishesQuery{View: view, Cursor: cursor})
			return client.Page[client.Wish]{Items: list.Items, Next: list.Next}, err
		},
		Columns: a.Columns("ID|JENIS|KASUS|DARI|TANGGAL|DI SINI|PEMEGANG", "ID|KIND|CASE|FROM|WHEN|HERE|HOLDERS"),
		Row: func(w client.Wish) []string {
			var lines []string
			for _, l := range w.Lines {
				lines = append(lines, cmp.Or(l.Holder, "?")+": "+l.State)
			}
			return []string{w.ID, w.Kind, w.Number, w.From, a.Time(w.At), w.State, strings.Join(lines, ", ")}
		},
	}.Command(a.App, "list", a.T("Semua pemberitahuan ke pihak lain, yang terbuka dahulu", "List the forwarded requests, open ones first"))
	cmd.Flags().StringVar(&view, "view", "", "open, overdue, ended")
	return cmd
}

func (a Commands) noticeColumns() []string {
	return a.Columns("JENIS|PEMEGANG|NAMA|LEWAT|STATUS|DASAR|TANGGAL|CADANGAN HABIS", "KIND|HOLDER|NAME|VIA|STATE|GROUND|WHEN|BACKUPS END")
}

// noticeRows begin with this balai's own part.
func (a Commands) noticeRows(w client.Wish) [][]string {
	rows := [][]string{{w.Kind, a.T("di sini", "here"), w.Number, w.From, w.State, w.Ground, a.Time(w.Decided), a.Time(w.BackupsEnd)}}
	for _, l := range w.Lines {
		rows = append(rows, []string{w.Kind, l.Holder, l.Name, l.Via, l.State, l.Ground, a.Time(l.Decided), a.Time(l.BackupsEnd)})
	}
	return rows
}

func newsInWords(n client.WishNews) (said []string) {
	for _, c := range n.Claims {
		said = append(said, c.Kind+": "+c.Value)
	}
	if rest := strings.TrimSpace(n.Died + " " + n.Initials + " " + n.AgeBand); len(said) == 0 && rest != "" {
		said = append(said, rest)
	}
	return said
}

func (a Commands) showNotice(v client.WishView, err error) error {
	if err != nil {
		return err
	}
	w := client.Wish{Kind: v.Kind, Number: v.Number, From: v.From, State: v.State, Ground: v.Ground, Decided: v.Decided, BackupsEnd: v.BackupsEnd, Lines: v.Lines}
	err = a.Show(v, a.noticeColumns(), a.noticeRows(w))
	for _, said := range newsInWords(v.News) {
		a.Tell("%s", said)
	}
	if v.State == "agreed" && v.HasCase && v.Erasure != "" {
		a.Tell("%s", a.T("Belum ada yang dihapus. Orang kedua, dengan akunnya sendiri, menjalankan:", "Nothing is erased yet. A second person, with their own account, runs:"))
		a.SuggestNext("erasure", "confirm", v.Erasure)
	}
	return err
}

func (a Commands) noticeShow() *cobra.Command {
	return a.SignedInCommand("show WISH", a.T("Tindak lanjut tiap pihak", "Who has done what"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return a.showNotice(c.GetWish(ctx, args[0]))
		})
}

func (a Commands) noticeDecide() *cobra.Command {
	var in client.WishDecision
	cmd := a.SignedInCommand("decide WISH",
		a.T("Laksanakan permohonan dari balai lain, atau tolak", "Carry out or refuse a request that another balai has forwarded"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return a.showNotice(c.DecideWish(ctx, args[0], in))
		})
	cmd.Flags().StringVar(&in.Refuse, "refuse", "", a.T("dasar penolakan: care, court, law, disputed", "the ground of a refusal: care, court, law, disputed"))
	return cmd
}

func (a Commands) noticeLetter() *cobra.Command {
	return a.SignedInCommand("letter WISH HOLDER", a.T("Isi surat untuk pemegang tanpa program", "What the letter to a holder without a program says"),
		func(ctx context.Context, c *client.Client, args []string) error {
			l, err := c.GetWishLetter(ctx, args[0], args[1])
			if err != nil {
				return err
			}
			return a.Facts(l, a.T("Nomor", "Number"), l.Issued.Number,
				a.T("Kepada", "To"), cmp.Or(l.To.Name, l.To.Holder), a.T("Hal", "About"), l.Kind, a.T("Nama", "Name"), l.Name,
				a.T("Kasus", "Case"), l.Number, a.T("Surat kami", "Our letters"), strings.Join(l.Papers, ", "),
				a.T("Yang benar", "What is right"), strings.Join(newsInWords(l.News), ", "))
		})
}

func (a Commands) noticeReply() *cobra.Command {
	var ground string
	cmd := a.SignedInCommand("reply WISH HOLDER STATE",
		a.T("Beri nomor surat, catat pengirimannya atau jawabannya: numbered, posted, done, refused, nothing", "Number a letter, or note that it has left or its answer: numbered, posted, done, refused, nothing"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return a.showNotice(c.NoteWishReply(ctx, args[0], args[1], client.WishReply{State: args[2], Ground: ground}))
		})
	cmd.Flags().StringVar(&ground, "ground", "", a.T("dasar penolakan: care, court, law, disputed", "the ground of a refusal: care, court, law, disputed"))
	return cmd
}

func (a Commands) noticeSheet() *cobra.Command {
	return a.SignedInCommand("sheet WISH", a.T("Lembar untuk PM", "The sheet for the person"),
		func(ctx context.Context, c *client.Client, args []string) error {
			sheet, err := c.GetWishSheet(ctx, args[0])
			if err != nil {
				return err
			}
			var rows [][]string
			for _, w := range sheet.Wishes {
				rows = append(rows, a.noticeRows(w)...)
			}
			err = a.Show(sheet, a.noticeColumns(), rows)
			a.Tell("%s: %s", a.T("Belum menjawab", "Yet to answer"), format.Number(sheet.Open))
			return err
		})
}
