package browser_test

import (
	"net/http"
	"testing"

	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

// The sender writes at the departure who and what goes along. The receiver then records
// the arrival, with a whole handover record and a worker, in four clicks and types nothing.
func TestAnArrivalWithARecordTakesFourClicks(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	var h referral.Handoff
	srk.Must("head", http.MethodPost, "/cases/"+string(srk.Open("Ani Contoh", nil).ID)+"/transfers", map[string]any{
		"to": "MGL", "residential": true, "reason": "uji", "wanted": "tempat", "basis": "vital interest", "basisWhy": "darurat",
	}, &h)
	mgl.WaitStage(h.ID, "offered")
	mgl.Must("head", http.MethodPost, "/handoffs/"+string(h.ID)+"/accept", map[string]any{"worker": mgl.Worker()}, nil)
	srk.WaitStage(h.ID, "accepted")
	claimed := map[string]any{"form": map[string]string{"condition": "baik"}}
	if srk.Do("head", http.MethodPost, "/handoffs/"+string(h.ID)+"/depart", claimed, nil) == nil {
		t.Fatal("the sender says in which condition the person arrives")
	}

	from, to := open(t, srk), open(t, mgl).withoutScript()
	from.signIn("head")
	from.visit("/kasus/" + string(h.Case))
	from.see("Pindah ke Sentra Antasena · Diterima")
	from.visit("/rujukan/" + string(h.ID) + "/berangkat")
	from.fill("form.handedBy", "Budi, pekerja sosial")
	from.fill("form.belongings", "satu koper")
	from.submit()
	from.proveAgain()
	mgl.WaitStage(h.ID, "departed")

	to.signIn("head")
	to.fromToday(4, "/rujukan/"+string(h.ID)+"/serah-terima", func() {
		to.see("mencatat: satu koper")
		to.press("Tidak ada keluhan")
		to.press("Sesuai daftar")
		to.click("Catat serah terima")
	})
	srk.WaitStage(h.ID, "received")
	mgl.WaitStage(h.ID, "received")
	h = mgl.Handoff(h.ID)
	record := h.Talk[len(h.Talk)-1].Form
	if record["handedBy"] != "Budi, pekerja sosial" || record["belongings"] != "satu koper" ||
		record["condition"] != "Tanpa keluhan" {
		t.Errorf("the handover record is %v", record)
	}
	if here, err := mgl.Case(h.Case); err != nil || here.Case.Lead != mgl.Worker() {
		t.Errorf("the worker at MGL is %q, %v", here.Case.Lead, err)
	}
}
