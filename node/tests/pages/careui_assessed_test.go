package pages_test

import (
	"testing"

	"serasi/node/domain/data/table"
	"serasi/node/tests/webtest"
)

func TestEmergencyHelpOfTheAssessmentStandsUnderServices(t *testing.T) {
	w := webtest.NewCareWorld(t)
	w.SeeNone(w.Ask(w.At+"/layanan"), "Layanan darurat")
	w.Post(w.At+"/formulir/F2/kebutuhan", "diberi", "Selimut dan makan malam")
	w.See(w.Ask(w.At+"/layanan"), "Layanan darurat", "Selimut dan makan malam")
}

func TestFunctioningAtTheEndIsChosenAndShownInWords(t *testing.T) {
	w := webtest.NewCareWorld(t)
	form := w.Ask(w.At + "/terminasi")
	w.See(form, `<option value="1">Sangat rendah`, `<option value="5">Mandiri`)
	ended := w.Send(w.At+"/terminasi", w.At+"/rencana", "_versi", form.Seen(), "reason", "reunifikasi", "outcome", "sebagian",
		"functioning", "5", "destination", "rumah nenek", "after", "kunjungan TKSK")
	w.See(ended, "Keberfungsian sosial akhir", "Mandiri")
	if !w.Store.Holds(table.Discharges, `"functioning":5`) {
		t.Error("the highest level is not stored as 5")
	}
}
