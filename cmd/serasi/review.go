package main

import (
	"context"
	"net/http"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a *app) reviewVerb() *cobra.Command {
	return a.group("review", a.t("Sesudah pemulihan: dua orang memeriksa siapa yang punya akses", "After a restore: two people check who has access"),
		a.reviewShow(), a.reviewList(), a.reviewConfirm(), a.reviewLinks())
}

func (a *app) reviewShow() *cobra.Command {
	return &cobra.Command{
		Use: "show", Args: cobra.NoArgs,
		Short: a.t("Apakah akses ditangguhkan, dan masa mana yang tidak diketahui simpul", "Whether access is suspended, and of which time the node knows nothing"),
		RunE: a.asUser(func(ctx context.Context, c *client.Client, _ []string) error {
			state, err := c.GetRestoreReview(ctx)
			if err != nil {
				return err
			}
			return a.showReview(state)
		}),
	}
}

func (a *app) showReview(r client.RestoreReview) error {
	facts := []string{a.t("Akses", "Access"), yesNo(r.Waits, a.t("ditangguhkan", "suspended"), a.t("seperti biasa", "as usual"))}
	if r.Waits {
		facts = append(facts, a.t("Tidak diketahui", "Nothing is known"), when(r.Known)+" .. "+when(r.Since), a.t("Sudah memeriksa", "Reviewed by"), r.First)
	}
	if !r.Alone.IsZero() {
		facts = append(facts, a.t("Boleh sendirian mulai", "May finish alone from"), when(r.Alone))
	}
	for _, c := range r.Cases {
		facts = append(facts, c.Number, strings.TrimSpace(c.ID+" "+c.Alert))
	}
	return a.facts(r, facts...)
}

// codeOfLink takes a link, or its code alone.
func codeOfLink(link string) string { return link[strings.LastIndex(link, "#")+1:] }

func (a *app) reviewList() *cobra.Command {
	return &cobra.Command{
		Use: "list LINK", Args: cobra.ExactArgs(1),
		Short: a.t("Semua yang memberi akses: akun, token, izin, tim, kode", "All that lets somebody in: accounts, tokens, grants, teams, codes"),
		RunE: a.asUser(func(ctx context.Context, c *client.Client, args []string) error {
			all, err := c.ListEntrances(ctx, client.BehindLinkInput{Code: codeOfLink(args[0])})
			if err != nil {
				return err
			}
			var rows [][]string
			for _, e := range all.Entrances {
				rows = append(rows, []string{e.ID, e.Who, strings.Join(e.Roles, ", "), e.What, when(e.Since)})
			}
			err = a.show(all, a.columns("ID|SIAPA|PERAN|APA|SEJAK", "ID|WHO|ROLES|WHAT|SINCE"), rows)
			a.next("review", "confirm", "LINK", "--end", "ID")
			return err
		}),
	}
}

func (a *app) reviewConfirm() *cobra.Command {
	var end []string
	cmd := &cobra.Command{
		Use: "confirm LINK", Args: cobra.ExactArgs(1),
		Short: a.t("Akhiri yang tidak boleh kembali, dan konfirmasi semua yang lain", "End what must not come back, and confirm all else"),
		RunE: a.asUser(func(ctx context.Context, c *client.Client, args []string) error {
			state, err := c.ConfirmReview(ctx, client.ReviewAnswer{Code: codeOfLink(args[0]), End: end})
			if err != nil {
				return err
			}
			a.remindOfLostTime()
			return a.showReview(state)
		}),
	}
	cmd.Flags().StringSliceVar(&end, "end", nil, a.t("id dari review list; boleh diulang", "an id from review list; may be repeated"))
	return cmd
}

func (a *app) remindOfLostTime() {
	a.tell("%s", a.t("Beri tahu kepala balai: penghapusan, penarikan persetujuan, dan kerahasiaan baru sejak cadangan dibuat harus diulangi.",
		"Tell the head of the balai: erasures, withdrawals of consent and new secrecy since the backup must be repeated."))
}

func (a *app) reviewLinks() *cobra.Command {
	var putBack bool
	cmd := &cobra.Command{
		Use: "links", Args: cobra.NoArgs,
		Short: a.t("Dua tautan baru, di komputer simpul; kedua orang mulai lagi", "Two new links, on the machine of the node; both people begin again"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := a.node()
			if err != nil {
				return err
			}
			given, err := askReviewLinks(cmd.Context(), c, a.file("status.token"), putBack)
			if err != nil {
				return err
			}
			a.tellOfReview()
			return a.facts(given, a.t("Tautan orang pertama", "Link of the first person"), given.Links[0], a.t("Tautan orang kedua", "Link of the second person"), given.Links[1])
		},
	}
	cmd.Flags().BoolVar(&putBack, "put-back", false,
		a.t("tangguhkan akses dahulu: seluruh mesin dikembalikan ke snapshot", "suspend access first: the whole machine was put back to a snapshot"))
	return cmd
}

func askReviewLinks(ctx context.Context, c *client.Client, tokenFile string, putBack bool) (client.ReviewLinks, error) {
	token, err := os.ReadFile(tokenFile)
	if err != nil {
		return client.ReviewLinks{}, usage("--dir", "%s", reason(err))
	}
	return c.ReviewLinks(ctx, client.ReviewLinksInput{Token: string(firstLine(token)), PutBack: putBack})
}

func (a *app) tellOfReview() {
	a.tell("%s", a.t("Akses ditangguhkan sampai dua orang memeriksanya: kepala balai atau pejabat pelindungan data, dan satu lagi dari mereka atau admin IT. Berikan kepada masing-masing satu tautan.",
		"Access is suspended until two people have gone through it: the head or the data protection officer, and the other of them or an admin IT. Give each of them one link."))
}

// passReview lets the demo's people back into a node whose folder was copied.
func (d *demo) passReview(ctx context.Context, n *demoNode) error {
	if _, err := d.as(n.Code, admin).Me(ctx); !client.IsStatus(err, http.StatusUnauthorized) {
		return nil // the next call tells of any other fault
	}
	given, err := askReviewLinks(ctx, d.as(n.Code, ""), filepath.Join(d.folder(n.Code), "status.token"), false)
	if err != nil {
		return err
	}
	for i, login := range []string{"kepala", "admin"} {
		c := d.as(n.Code, "")
		issued, err := c.SignIn(ctx, client.SignInInput{Login: login, Password: d.state.Password, StepUp: true})
		if err != nil {
			return err
		}
		c.Token = issued.Token
		if _, err := c.ConfirmReview(ctx, client.ReviewAnswer{Code: codeOfLink(given.Links[i])}); err != nil {
			return err
		}
	}
	return nil
}
