package nodetest

import (
	"serasi/node/client"
	"serasi/node/cluster/multisig"
	"serasi/node/cluster/upgrade"
)

// SignRelease has the officer sign a manifest at b, to release or to withdraw it.
func (b *Balai) SignRelease(text string, withdraw bool) {
	b.c.T.Helper()
	all, err := b.As("admin").ListReleases(background)
	if err == nil {
		officers, purpose := multisig.Council(all.Council), upgrade.ForWithdrawal
		if !withdraw {
			purpose = upgrade.ForRelease(officers)
		}
		approval := client.OfficerApproval(b.c.officer.SignText(officers.Text(purpose, text)))
		_, err = b.As("admin").SignRelease(background, client.ReleaseSignature{Text: text, Withdraw: withdraw, Approval: approval})
	}
	if err != nil {
		b.c.T.Fatal(err)
	}
}
