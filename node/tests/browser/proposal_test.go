package browser_test

import (
	"testing"

	"serasi/testdata/long"
)

func TestTheHeadsOpenPageShowsAProposalAsItComes(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := startChecked(t, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	h := srk.Offer(srk.Open("Ani Contoh", nil).ID, "MGL", map[string]any{"residential": true, "health": "luka tekan di tumit"})
	mgl.WaitStage(h.ID, "offered")
	worker, head := signedIn(t, mgl, "worker"), signedIn(t, mgl, "head")
	head.visit("/rujukan/" + string(h.ID))
	worker.visit("/rujukan/" + string(h.ID) + "/tolak")
	worker.fill("reason", "tidak sesuai kapabilitas")
	worker.fill("catatan-tolak", "Tidak ada perawat luka")
	worker.click("Usulkan ditolak")
	worker.see("Menunggu keputusan kepala balai")
	worker.shootAs("usulan-peksos")

	c.WaitFor("the head's page to show the proposal", func() bool { return head.says("Tidak ada perawat luka") })
	head.visit("/rujukan/" + string(h.ID))
	head.axe("light")
	head.shootAs("usulan-kepala")
	head.click("Tanda tangani dan kirim")
	head.proveAgain()
	srk.WaitStage(h.ID, "declined")
}
