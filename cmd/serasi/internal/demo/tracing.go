package demo

import (
	"cmp"
	"context"

	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

// sistersLoseEachOther leaves two notices that pair: an old woman is found in Surakarta, and in Bekasi Sry seeks her sister.
func (d *Cluster) sistersLoseEachOther(ctx context.Context) error {
	c, today := d.As(d.State.Nodes[0].Code, Worker), d.now().In(format.WIB)
	opened, err := c.OpenCase(ctx, client.IntakeInput{
		Claims: []client.ClaimInput{
			{Kind: "name", Value: "Mbah Sutinah", Standing: "stated"},
			{Kind: "sex", Value: "P", Standing: "stated"},
			{Kind: "born", Value: today.AddDate(-70, 0, 0).Format("2006"), Standing: "estimated"},
		},
		Cluster: "lansia", PPKS: []string{"08"}, Urgency: "normal", Basis: "vital interest",
		Need: "Ditemukan di pasar tanpa dokumen, dan tidak ingat alamatnya.",
	})
	if err != nil {
		return err
	}
	d.State.Cases["srk-sutinah"] = opened.Case.ID
	_, err1 := c.PostTracingNotice(ctx, opened.Case.ID, client.TracingPosting{
		Kind: "found", Sex: "P", Age: "60-74", Province: "33", Month: today.Format("2006-01"),
		Marks: "Tahi lalat di dagu, berbahasa Jawa. Sering menyebut pasar.", Place: "Pasar Legi, Surakarta", Phone: "0800 0000 0271",
	})
	_, err2 := d.As(behindRouter, Head).PostTracingNotice(ctx, d.State.Cases["bks-sri"], client.TracingPosting{
		Kind: "sought", Sex: "P", Age: "60-74", Province: "32", Month: today.AddDate(0, 0, -40).Format("2006-01"),
		Marks: "Rambut putih, tahi lalat di dagu. Dulu berjualan di pasar.", Place: "Terminal Bekasi, hendak pulang ke Jawa", Phone: "0800 0000 0021",
	})
	return cmp.Or(err1, err2)
}
