package partnercmd

import (
	"cmp"
	"context"
	"strconv"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a Commands) appWebhook() *cobra.Command {
	var address, again string
	var remove, renew bool
	cmd := a.SignedInCommand("webhook PARTNER",
		a.T("Alamat notifikasi aplikasi: lihat atau ubah", "The address at which a program is told of changes: show or change it"),
		func(ctx context.Context, c *client.Client, args []string) error {
			switch {
			case address != "":
				return a.showWebhook(c.SetWebhook(ctx, args[0], client.WebhookAddress{Url: address}))
			case remove:
				return a.showWebhook(c.RemoveWebhook(ctx, args[0]))
			case renew:
				return a.showWebhook(c.RenewWebhookSecret(ctx, args[0]))
			case again != "":
				return a.showWebhook(c.SendWebhookAgain(ctx, args[0], again))
			}
			return a.showWebhook(c.GetWebhook(ctx, args[0]))
		})
	cmd.Flags().StringVar(&address, "address", "", a.T("catat alamat ini; yang terhenti berjalan lagi", "enter this address; one that was stopped goes on"))
	cmd.Flags().BoolVar(&remove, "remove", false, a.T("hapus alamat dan kuncinya", "forget the address and its secret"))
	cmd.Flags().BoolVar(&renew, "new-secret", false, a.T("ganti kunci tanda tangan", "replace the secret that signs"))
	cmd.Flags().StringVar(&again, "again", "", a.T("kirim ulang notifikasi dengan id ini", "send the event with this id again"))
	cmd.MarkFlagsMutuallyExclusive("address", "remove", "new-secret", "again")
	return cmd
}

func (a Commands) showWebhook(w client.Webhook, err error) error {
	if err != nil {
		return err
	}
	return a.Facts(w, a.T("Mitra", "Partner"), w.Name, a.T("Alamat", "Address"), cmp.Or(w.Url, "-"), a.T("Rahasia, tampil sekali", "Secret, shown once"), w.Secret,
		a.T("Terhenti", "Stopped"), w.Stopped, a.T("Gagal sejak", "Failing since"), a.Time(w.Failing),
		a.T("Terakhir sampai", "Last delivered"), a.Time(w.Delivered),
		a.T("Menunggu", "Waiting"), strconv.Itoa(w.Waiting), a.T("Gagal", "Failed"), strconv.Itoa(w.Failed))
}

func (a Commands) appDeliveries() *cobra.Command {
	var q client.ListWebhookDeliveriesQuery
	cmd := a.SignedInCommand("deliveries PARTNER",
		a.T("Notifikasi terakhir yang dikirim ke alamat itu", "The last events that were sent to that address"),
		func(ctx context.Context, c *client.Client, args []string) error {
			page, err := c.ListWebhookDeliveries(ctx, args[0], q)
			if err != nil {
				return err
			}
			var rows [][]string
			for _, d := range page.Items {
				answer := ""
				if len(d.Tries) > 0 {
					answer = cmp.Or(d.Tries[0].Fault, strconv.Itoa(d.Tries[0].Status))
				}
				rows = append(rows, []string{d.ID, a.Time(d.At), d.Kind, d.State, answer, a.Time(d.Next)})
			}
			return a.Show(page, a.Columns("ID|WAKTU|JENIS|STATUS|JAWABAN|BERIKUTNYA", "ID|TIME|KIND|STATE|ANSWER|NEXT"), rows)
		})
	cmd.Flags().StringVar(&q.State, "state", "", "waiting, delivered, failed")
	return cmd
}
