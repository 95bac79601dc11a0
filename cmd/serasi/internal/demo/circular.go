package demo

import (
	"context"
	"slices"
	"time"

	"serasi/node/client"
	"serasi/node/cluster/multisig"
	"serasi/node/cluster/officer"
	"serasi/node/office/circular"
)

// demoLaws is invented, and no letter cites it.
const demoLaws = `code,title,use,valid_from,valid_until,replaced_by,certainty
Contoh 1/2026,Pedoman arsip kasus (rekaan untuk demo),archive,2026,,,assumed
`

// publishCircular has each officer sign a list of laws, at the first balai.
func (d *Cluster) publishCircular(ctx context.Context, officers []officer.Key) error {
	first := d.State.Nodes[0].Code
	c := d.As(first, Admin)
	all, err := c.ListCirculars(ctx)
	if err != nil {
		return err
	}
	text, err := circular.Compose(circular.Laws, "Pedoman baru tentang arsip kasus", []byte(demoLaws), time.Now())
	for i := 0; i < len(officers) && err == nil; i++ {
		approval := officers[i].SignText(multisig.Council(all.Council).Text(circular.Purpose, text.String()))
		_, err = c.SignCircular(ctx, client.CircularSignature{Text: text.String(), Approval: client.OfficerApproval(approval), File: []byte(demoLaws)})
	}
	d.scene(first, Admin, "%s", d.T("dua admin pusat menerbitkan edaran; semua kepala balai diberi tahu",
		"two officers publish a circular; every head is told"))
	if err != nil {
		return err
	}
	return d.readCircular(ctx, first)
}

// readCircular keeps the day short for the head at whom the tours begin. The other heads still have the notice.
func (d *Cluster) readCircular(ctx context.Context, code string) error {
	c := d.As(code, Head)
	return d.until(ctx, code+": "+d.T("edaran", "the circular"), func() (bool, error) {
		all, err := c.ListNotices(ctx)
		if i := slices.IndexFunc(all.Items, func(n client.Notice) bool { return n.Kind == "circular" }); i >= 0 {
			return true, c.DropNotice(ctx, all.Items[i].ID)
		}
		return false, err
	})
}
