package accountcmd

import (
	"context"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

func (a Commands) ReviewCommand() *cobra.Command {
	return a.Group("review", a.T("Sesudah pemulihan: dua orang memeriksa siapa yang punya akses", "After a restore: two people check who has access"),
		a.reviewShow(), a.reviewList(), a.reviewConfirm(), a.reviewLinks())
}

func (a Commands) reviewShow() *cobra.Command {
	return &cobra.Command{
		Use: "show", Args: cobra.NoArgs,
		Short: a.T("Apakah akses ditangguhkan, dan masa mana yang tidak diketahui server",
			"Show whether access is suspended, and which period the restore lacks"),
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, _ []string) error {
			state, err := c.GetRestoreReview(ctx)
			if err != nil {
				return err
			}
			return a.showReview(state)
		}),
	}
}

func (a Commands) showReview(r client.RestoreReview) error {
	facts := []string{a.T("Akses", "Access"), format.Either(r.Waits, a.T("ditangguhkan", "suspended"), a.T("seperti biasa", "as usual"))}
	if r.Waits {
		facts = append(facts, a.T("Tidak diketahui", "Nothing is known"), a.Time(r.Known)+" .. "+a.Time(r.Since),
			a.T("Sudah memeriksa", "Reviewed by"), r.First)
	}
	if !r.Alone.IsZero() {
		facts = append(facts, a.T("Boleh sendirian mulai", "May finish alone from"), a.Time(r.Alone))
	}
	for _, c := range r.Cases {
		facts = append(facts, c.Number, strings.TrimSpace(c.ID+" "+c.Alert))
	}
	return a.Facts(r, facts...)
}

// CodeOfLink takes a link, or its code alone.
func CodeOfLink(link string) string { return link[strings.LastIndex(link, "#")+1:] }

func (a Commands) reviewList() *cobra.Command {
	return &cobra.Command{
		Use: "list LINK", Args: cobra.ExactArgs(1),
		Short: a.T("Semua yang memberi akses: akun, token, izin, tim, kode",
			"List everything that gives access: accounts, tokens, grants, teams, codes"),
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, args []string) error {
			all, err := c.ListEntrances(ctx, client.BehindLinkInput{Code: CodeOfLink(args[0])})
			if err != nil {
				return err
			}
			var rows [][]string
			for _, e := range all.Entrances {
				rows = append(rows, []string{e.ID, e.Who, strings.Join(e.Roles, ", "), e.What, a.Time(e.Since)})
			}
			err = a.Show(all, a.Columns("ID|SIAPA|PERAN|APA|SEJAK", "ID|WHO|ROLES|WHAT|SINCE"), rows)
			a.SuggestNext("review", "confirm", "LINK", "--end", "ID")
			return err
		}),
	}
}

func (a Commands) reviewConfirm() *cobra.Command {
	var end []string
	cmd := &cobra.Command{
		Use: "confirm LINK", Args: cobra.ExactArgs(1),
		Short: a.T("Akhiri yang tidak boleh kembali, dan konfirmasi semua yang lain",
			"Revoke the access that must not return, and confirm the rest"),
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, args []string) error {
			before, err := c.GetRestoreReview(ctx) // the last confirmation ends it, and its cause is gone then
			if err != nil {
				return err
			}
			state, err := c.ConfirmReview(ctx, client.ReviewAnswer{Code: CodeOfLink(args[0]), End: end})
			if err != nil {
				return err
			}
			a.remindOfRevocations(before)
			return a.showReview(state)
		}),
	}
	cmd.Flags().StringSliceVar(&end, "end", nil, a.T("id dari review list; boleh diulang", "an id from review list; may be repeated"))
	return cmd
}

// remindOfRevocations does not ask for what the backup peers have brought back.
func (a Commands) remindOfRevocations(r client.RestoreReview) {
	if r.Cause == "keepers" {
		a.Tell("%s", a.T("Penghapusan, penarikan persetujuan, dan kerahasiaan baru yang sampai ke server cadangan sudah kembali.",
			"The erasures, withdrawals of consent and changes of confidentiality that reached the backup peers are restored."))
		return
	}
	a.RemindOfLostTime()
	a.Tell("%s", a.T("Itu tidak perlu untuk yang sudah diberitahukan server cadangan kepada server ini.",
		"That is not needed for those of which a backup peer has told this node."))
}

func (a Commands) RemindOfLostTime() {
	a.Tell("%s", a.T("Beri tahu kepala balai: penghapusan, penarikan persetujuan, dan kerahasiaan baru sejak cadangan dibuat harus diulangi.",
		"Tell the head of the balai: erasures, withdrawals of consent and changes of confidentiality since the backup must be repeated."))
}

func (a Commands) reviewLinks() *cobra.Command {
	var putBack bool
	cmd := &cobra.Command{
		Use: "links", Args: cobra.NoArgs,
		Short: a.T("Dua tautan baru, di komputer server; kedua orang mulai lagi",
			"Restart the review with two new links; run this on the server"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := a.GuestClient()
			if err != nil {
				return err
			}
			given, err := AskReviewLinks(cmd.Context(), c, a.Path("status.token"), putBack)
			if err != nil {
				return err
			}
			a.TellOfReview()
			return a.Facts(given, a.T("Tautan orang pertama", "Link of the first person"), given.Links[0], a.T("Tautan orang kedua", "Link of the second person"), given.Links[1])
		},
	}
	cmd.Flags().BoolVar(&putBack, "put-back", false,
		a.T("tangguhkan akses dahulu: seluruh mesin dikembalikan ke snapshot", "suspend access first: the whole machine was put back to a snapshot"))
	return cmd
}

func AskReviewLinks(ctx context.Context, c *client.Client, tokenFile string, putBack bool) (client.ReviewLinks, error) {
	token, err := os.ReadFile(tokenFile)
	if err != nil {
		return client.ReviewLinks{}, exit.Usagef("--dir", "%s", exit.Reason(err))
	}
	return c.ReviewLinks(ctx, client.ReviewLinksInput{Token: string(files.FirstLine(token)), PutBack: putBack})
}

func (a Commands) TellOfReview() {
	a.Tell("%s", a.T("Akses ditangguhkan sampai dua orang memeriksanya: kepala balai atau pejabat pelindungan data, dan satu lagi dari mereka atau admin IT. Berikan kepada masing-masing satu tautan.",
		"Access is suspended until two people have gone through it: the head or the data protection officer, and the other of them or an IT admin. Give each of them one link."))
}
