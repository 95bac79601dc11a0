package nodetest

import (
	"time"

	"serasi/node/client"
	"serasi/node/cluster/multisig"
	"serasi/node/office/circular"
)

// Publish has the officer sign the first version of a circular at this balai, and returns its id.
func (b *Balai) Publish(kind, title, file string) string {
	b.c.T.Helper()
	text, err := circular.Compose(kind, title, []byte(file), time.Now())
	if err != nil {
		b.c.T.Fatal(err)
	}
	all, err := b.As("admin").ListCirculars(background)
	if text.Made.Before(all.Since) {
		text.Made = all.Since
	}
	if err == nil {
		approval := client.OfficerApproval(b.c.officer.SignText(multisig.Council(all.Council).Text(circular.Purpose, text.String())))
		_, err = b.As("admin").SignCircular(background, client.CircularSignature{Text: text.String(), Approval: approval, File: []byte(file)})
	}
	if err != nil {
		b.c.T.Fatal(err)
	}
	return text.ID()
}

// SignPaper returns a paper with the signature of the officer.
func (c *Cluster) SignPaper(p circular.Paper) circular.Paper {
	p.Approval = new(c.officer.SignText(multisig.Text{Federation: p.Federation, Purpose: circular.Purpose, Body: p.Text}))
	return p
}
