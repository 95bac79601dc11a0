package demo

import (
	"context"
	"slices"

	"serasi/node/client"
	"serasi/node/cluster/multisig"
	"serasi/node/cluster/officer"
	"serasi/node/office/answers"
	"serasi/node/office/circular"
)

const askedTitle = "PM dalam layanan menurut usia dan jenis kelamin"

// askAllBalai has the officers sign a weekly question, and each head but the last agree to it and to the built-in one.
// The last head is left to the visitor, and shows that a missing answer is no zero.
func (d *Cluster) askAllBalai(ctx context.Context, officers []officer.Key) error {
	first := d.State.Nodes[0].Code
	paper, err := d.As(first, Head).ProposeQuestion(ctx, client.NewQuestion{
		Title: askedTitle, Filter: "by=age-group&by=sex", Repeat: "week",
	})
	if err != nil {
		return err
	}
	text := multisig.Text{Federation: paper.Federation, Purpose: circular.Purpose, Body: paper.Text}
	var signed client.Circular
	for _, o := range officers {
		signature := client.CircularSignature{Text: paper.Text, Approval: client.OfficerApproval(o.SignText(text)), File: paper.File}
		if signed, err = d.As(first, Admin).SignCircular(ctx, signature); err != nil {
			return err
		}
	}
	d.scene(first, Head, "%s", d.T("menanyakan usia PM kepada semua balai", "asks all balai for the ages of their people"))
	for _, n := range d.State.Nodes[:len(d.State.Nodes)-1] {
		for _, id := range []string{signed.ID, answers.InCareID} {
			if err := d.agreeToAnswer(ctx, n.Code, id); err != nil {
				return err
			}
		}
	}
	return d.readCircular(ctx, first)
}

func (d *Cluster) agreeToAnswer(ctx context.Context, code, id string) error {
	c := d.As(code, Head)
	return d.until(ctx, code+": "+d.T("pertanyaan", "the question"), func() (bool, error) {
		all, err := c.ListQuestions(ctx)
		if err != nil {
			return false, err
		}
		if !slices.ContainsFunc(all.Items, func(q client.AskedQuestion) bool { return q.ID == id && q.State == answers.Open }) {
			return false, nil
		}
		own, err := c.GetOwnAnswer(ctx, id)
		if err != nil {
			return false, err
		}
		return true, c.AgreeToAnswer(ctx, id, client.AgreeToAnswerInput{Hash: own.Hash})
	})
}
