package browser_test

import (
	"testing"

	"serasi/testdata/long"
)

func TestBothHeadsApproveAMerger(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := startChecked(t, "TMG", "KPG")
	successor, merged := c.Of("TMG"), c.Of("KPG")
	merged.Close(merged.Open("Darmi", nil))
	c.Merge(merged, successor)
	var head *tab
	for _, b := range c.Balai {
		head = open(t, b)
		head.signIn("head")
		head.visit("/penggabungan")
		head.see(merged.Name(), successor.Name(), "Menunggu keputusan kepala balai")
		head.click("Setujui pemindahan semua kasus")
		head.proveAgain()
		head.see("Disetujui")
	}
	head.reads(c, "/penggabungan", "serasi leave")
}
