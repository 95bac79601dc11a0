package demo

import (
	"cmp"
	"context"

	"serasi/node/client"
)

// daughterAsks leaves a daughter who waits to hear of her father, and his sister, who may.
func (d *Cluster) daughterAsks(ctx context.Context) error {
	c := d.As(d.State.Nodes[1].Code, Worker)
	issued, err := c.TakeDownPublicRequest(ctx, client.Submission{
		Need:     "Lumpuh sisi kanan setelah stroke, dan tidak ada yang merawat di rumah.",
		Age:      "adult",
		Name:     "Slamet Wiyono",
		Place:    "Temanggung",
		Relation: "family",
		Asker:    "Rahma Wiyono",
		Reach:    "0800 0000 0111",
	})
	if err != nil {
		return err
	}
	r, err1 := c.GetPublicRequest(ctx, issued.ID)
	opened, err2 := c.OpenCaseFromRequest(ctx, r.ID, r.Version, client.CaseFromRequest{})
	if err := cmp.Or(err1, err2); err != nil {
		return err
	}
	id := opened.Case.ID
	sister, err := c.AddSomeone(ctx, id, client.SomeoneDetails{Name: "Sumarni", Relation: "kakak", Phone: "0800 0000 0204", Note: "Menjenguk tiap Jumat"})
	if err != nil {
		return err
	}
	_, err = c.RecordNewsAnswer(ctx, id, sister.ID, client.NewsAnswer{Answer: "health", GivenBy: "person", How: "signs"})
	return err
}
