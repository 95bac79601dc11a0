package nodetest

import (
	"serasi/node/client"
	"serasi/node/council"
	"serasi/node/upgrade"
)

// SignRelease has the officer sign a manifest at b, for upgrade.ForRelease or upgrade.ForWithdrawal.
func (b *Balai) SignRelease(purpose, text string) {
	b.c.T.Helper()
	all, err := b.As("admin").ListReleases(background)
	if err == nil {
		approval := client.OfficerApproval(b.c.officer.SignText(council.Council(all.Council).Text(purpose, text)))
		_, err = b.As("admin").SignRelease(background, client.ReleaseSignature{Text: text, Withdraw: purpose == upgrade.ForWithdrawal, Approval: approval})
	}
	if err != nil {
		b.c.T.Fatal(err)
	}
}
