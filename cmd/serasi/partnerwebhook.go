package main

import (
	"cmp"
	"context"
	"strconv"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a *app) appWebhook() *cobra.Command {
	var address, again string
	var remove, renew bool
	cmd := a.signedInVerb("webhook PARTNER", a.t("Alamat tempat aplikasi dikabari: lihat atau ubah", "The address at which a program is told of changes: show or change it"),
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
	cmd.Flags().StringVar(&address, "address", "", a.t("catat alamat ini; yang terhenti berjalan lagi", "enter this address; one that was stopped goes on"))
	cmd.Flags().BoolVar(&remove, "remove", false, a.t("hapus alamat dan kuncinya", "forget the address and its secret"))
	cmd.Flags().BoolVar(&renew, "new-secret", false, a.t("ganti kunci tanda tangan", "replace the secret that signs"))
	cmd.Flags().StringVar(&again, "again", "", a.t("kirim ulang kabar dengan id ini", "send the event with this id again"))
	cmd.MarkFlagsMutuallyExclusive("address", "remove", "new-secret", "again")
	return cmd
}

func (a *app) showWebhook(w client.Webhook, err error) error {
	if err != nil {
		return err
	}
	return a.facts(w, a.t("Mitra", "Partner"), w.Name, a.t("Alamat", "Address"), cmp.Or(w.Url, "-"), a.t("Rahasia, tampil sekali", "Secret, shown once"), w.Secret,
		a.t("Terhenti", "Stopped"), w.Stopped, a.t("Gagal sejak", "Failing since"), when(w.Failing), a.t("Terakhir sampai", "Last delivered"), when(w.Delivered),
		a.t("Menunggu", "Waiting"), strconv.Itoa(w.Waiting), a.t("Gagal", "Failed"), strconv.Itoa(w.Failed))
}

func (a *app) appDeliveries() *cobra.Command {
	var q client.ListWebhookDeliveriesQuery
	cmd := a.signedInVerb("deliveries PARTNER", a.t("Kabar terakhir yang dikirim ke alamat itu", "The last events that were sent to that address"),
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
				rows = append(rows, []string{d.ID, when(d.At), d.Kind, d.State, answer, when(d.Next)})
			}
			return a.show(page, a.columns("ID|WAKTU|JENIS|KEADAAN|JAWABAN|BERIKUTNYA", "ID|TIME|KIND|STATE|ANSWER|NEXT"), rows)
		})
	cmd.Flags().StringVar(&q.State, "state", "", "waiting, delivered, failed")
	return cmd
}
