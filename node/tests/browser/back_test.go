package browser_test

import (
	"net/http"
	"strings"
	"testing"

	"serasi/node/domain/staffing"
	"serasi/testdata/long"
)

// A nurse cannot open the transfer's page, so the list of medicines must lead her to the return.
func TestANurseSaysThatSomebodyIsBackFromACancelledTransfer(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := startChecked(t, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	id := srk.Open("Ani Contoh", nil).ID
	joinTeam(srk, "yanti", staffing.Nurse, id)
	srk.Must("worker", http.MethodPost, "/cases/"+string(id)+"/medicines", tablet("Metformin 500 mg", "07:00"), nil)
	h := srk.Offer(id, "MGL", nil)
	mgl.WaitStage(h.ID, "offered")
	mgl.Act(h.ID, "accept", nil)
	srk.WaitStage(h.ID, "accepted")
	srk.Act(h.ID, "depart", nil)
	mgl.WaitStage(h.ID, "departed")
	srk.WaitStage(h.ID, "departed")
	srk.Act(h.ID, "cancel", map[string]any{"reason": "rencana berubah"})
	mgl.WaitStage(h.ID, "cancelling")
	mgl.Act(h.ID, "confirm-cancel", nil)
	srk.WaitStage(h.ID, "cancelled")

	const question = "Apakah PM ini sudah kembali?"
	medicines := "/dampingan/" + string(id) + "/obat"
	nurse := open(t, srk)
	nurse.signIn("yanti")
	nurse.visit(medicines)
	nurse.see(question, "Obatnya tidak dijadwalkan di sini")
	nurse.lacks("· berikutnya")
	nurse.shootBoth("away")
	nurse.click("Catat PM kembali")
	if !strings.HasSuffix(nurse.where(), "/obat/sudah-kembali") {
		t.Fatalf("the button leads to %s", nurse.where())
	}
	nurse.shootBoth("back")
	nurse.axe("light")
	nurse.narrow("light")
	nurse.submit()
	nurse.see("Obat apa yang diberikan selama PM di luar?")
	nurse.shootBoth("back-medicines")
	nurse.visit(medicines)
	nurse.lacks(question)
	nurse.see("· berikutnya")
}
