package pages_test

import (
	"testing"

	"serasi/node/care/medicines"
	"serasi/node/domain/care"
)

func TestPrintedSheetsSayThatAResidentIsAway(t *testing.T) {
	const away = "Sedang tidak di sini · Rumah sakit"
	d := newDormitory(t)
	c := d.admit("Kasmin", "")
	order := care.Prescription{Name: "Parasetamol", Dose: "1 tablet", Prescriber: "dr. Laksmi", AsNeededFor: "nyeri"}
	order.From = d.Base.Today().Plus(-3)
	_, err := medicines.Over(d.Cases).Add(t.Context(), lead, c.ID, medicines.NewPrescription{Prescription: order})
	d.OK(err)
	d.Become(lead)
	d.See(d.Get("/kasus/"+string(c.ID)+"/obat"), "baru berlaku sejak")

	d.Become(nurse)
	at := "/wisma/" + string(d.house.ID)
	d.SeeNone(d.Get(at+"/cetak"), away)
	_, err = d.Cases.Care().GoAway(t.Context(), lead, c.ID, 1, care.Absence{Kind: "rumah sakit", Where: "RSUD", From: d.Base.Today()}, false)
	d.OK(err)
	d.See(d.Get(at+"/cetak"), "Bila perlu: Parasetamol", away)
	d.See(d.Get(at+"/kartu-obat"), away)
}
