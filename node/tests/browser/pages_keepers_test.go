package browser_test

import (
	"testing"
	"time"

	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

var backupPeerPages = []pageRow{
	{name: "keepers, none", as: "head", path: "/titipan", says: "Belum ada balai lain yang menyimpan salinan kita"},
}

func TestTheHeadChoosesABackupPeer(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := nodetest.StartWithSeats(t, 1, nodetest.Keeping(300*time.Millisecond), "SRK", "MGL", "GWA")
	srk := c.Of("SRK")
	srk.Backup()
	c.Of("MGL").Backup()
	srk.WaitKept()
	p := open(t, srk)
	p.signIn("head")
	p.visit("/titipan")
	p.fill("budgetMB", "50")
	p.fill("chosen", "GWA")
	p.submit()
	if k := srk.BackupPeers(); len(k.Chosen) != 1 || k.Chosen[0] != "GWA" || k.BudgetMB != 50 || len(k.BackupPeers) != 2 {
		t.Errorf("after the choice: %+v", k)
	}
	p.waitFor("both keepers", `document.body.innerText.includes("Salinan kita tersimpan di 2 balai lain")`)
	p.accessible()
	p.shootBoth("titipan")
}
