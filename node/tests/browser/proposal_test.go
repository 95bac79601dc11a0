package browser_test

import (
	"testing"

	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

func TestTheHeadsOpenPageShowsAProposalAsItComes(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	h := srk.Offer(srk.Open("Ani Contoh", nil).ID, "MGL", map[string]any{"residential": true, "health": "luka tekan di tumit"})
	mgl.WaitStage(h.ID, "offered")
	worker, head := signedIn(t, mgl, "worker"), open(t, mgl)
	head.signIn("head")
	head.visit("/rujukan/" + string(h.ID))
	head.must(seemVisible, nil)
	worker.visit("/rujukan/" + string(h.ID) + "/tolak")
	worker.fill("reason", "tidak sesuai kapabilitas")
	worker.fill("catatan-tolak", "Tidak ada perawat luka")
	worker.click("Usulkan ditolak")
	worker.see("Menunggu keputusan kepala balai")
	worker.shootAs("usulan-peksos")

	head.waitFor("the proposal", "document.querySelector('.step').innerText.includes('Tidak ada perawat luka')")
	head.visit("/rujukan/" + string(h.ID))
	head.axe("light")
	head.shootAs("usulan-kepala")
	head.click("Tanda tangani dan kirim")
	head.proveAgain()
	srk.WaitStage(h.ID, "declined")
}
