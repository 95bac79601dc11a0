package pages_test

import (
	"strconv"
	"testing"

	"serasi/node/care/medicines"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/tests/webtest"
)

func TestUndoingOneDoseLeavesTheOthersOfThatDay(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	c := w.OpenCase(domain.NotUrgent, webtest.Named("Soetedjo"))
	at, chart := "/kasus/"+string(c.ID), medicines.Over(w.Cases)
	names := []string{"Levofloksasin tetes mata", "Parasetamol tablet salut", "Antasida tablet kunyah", "Prednisolon tablet salut"}
	var last care.Slot
	for _, name := range names {
		order := care.Prescription{Name: name, Dose: "1 tablet", AsNeededFor: "nyeri", Prescriber: "dr. Laksmi"}
		step, err := chart.Add(t.Context(), webtest.Ani, c.ID, medicines.NewPrescription{Prescription: order})
		w.OK(err)
		last, err = chart.WriteDose(t.Context(), webtest.Ani, c.ID, medicines.NewDose{Medicine: step.Data.Line, Outcome: care.DoseTaken})
		w.OK(err)
	}
	rounds := func() []caseload.FileEntry {
		page, err := w.Cases.Entries(t.Context(), webtest.Ani, c.ID, caseload.EntryQuery{Kind: table.Rounds})
		w.OK(err)
		return page.Items
	}
	form, dose := at+"/salah-input?entri="+rounds()[0].ID, at+"/obat/"+string(last.Medicine)+"/dosis"
	w.See(w.Get(at+"/salah-input"), "4 catatan dosis untuk")
	w.See(w.Get(form), append(names, "4 catatan dosis akan dikeluarkan", "Perbaiki dosis ini saja", `href="`+dose+"?hari=")...)
	w.See(w.Post(form, "reason", "wrong-content", "doseCount", "4"), "#f-doses")

	w.Post(dose, "day", string(last.Day), "time", last.Time, "outcome", care.DoseSlip, "corrects", strconv.FormatUint(last.Version, 10))
	doses := rounds()[0].Doses
	if len(doses) != 5 || doses[4].Outcome != care.DoseSlip {
		t.Fatalf("after undoing one dose the day has %+v", doses)
	}
	outdated := w.Post(form, "reason", "wrong-content", "doseCount", "4", "doses", "1")
	w.See(outdated, "#f-doses", "Semua 5 catatan dosis ini salah")
	w.SeeNone(outdated, `name="doses" value="1" checked`)
	w.See(w.Post(form, "reason", "wrong-content", "doseCount", "5", "doses", "1"), "Entri sudah dikeluarkan")
	if left := rounds(); len(left) != 0 {
		t.Errorf("after the confirmation the case has %+v", left)
	}
}
