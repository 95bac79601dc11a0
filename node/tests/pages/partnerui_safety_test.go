package pages_test

import (
	"path"
	"regexp"
	"testing"

	"serasi/node/care/medicines"
	"serasi/node/domain"
	"serasi/node/referrals/partnerintake"
	"serasi/node/tests/webtest"
)

func TestWhatAPartnerTypesAboutSafetyReachesTheChart(t *testing.T) {
	staff, public := webtest.TwoPorts(t)
	agent := webtest.NewAgent(staff, public, "M00001", "endah", partnerintake.Manager)
	const allergy, medicine = "Amoksisilin: sesak napas", "Metotreksat 2,5 mg: 3 tablet tiap Senin pukul 07:00"
	fields := []string{
		"name", "Wagiman", "need", "asrama", "urgency", "normal", "number", "7/2026",
		"allergies", allergy + "\r\n\r\n", "medicines", medicine, "warnings", "Mudah tersedak",
	}
	at := agent.Post("/meja/kirim", fields...).Request.URL.Path
	agent.See(agent.Get(at+"/ubah"), allergy, medicine, "Mudah tersedak")
	agent.Post(at+"/ubah", append(fields, "_versi", "0", "buat", "teruskan")...)
	agent.Post(at, "allergies", "Udang")

	id := path.Base(at)
	staff.Become(webtest.Ani)
	staff.See(staff.Get("/kiriman/"+id), allergy, medicine, "Mudah tersedak", "Udang")
	accepted := staff.Post("/kiriman/"+id, "buat", "terima", "seen", "1", "agrees", "person", "agreesHow", "spoken")
	link := regexp.MustCompile(`href="/kasus/(\w{32})"`).FindStringSubmatch(accepted.HTML)
	if link == nil {
		t.Fatalf("the answer %d has no link to a case", accepted.StatusCode)
	}
	c := domain.CaseID(link[1])
	file, err := staff.Cases.Get(t.Context(), webtest.Head, c)
	staff.OK(err)
	_, err = staff.Cases.Edit(t.Context(), webtest.Head, c, file.Case.Version, domain.Patch{Lead: &webtest.Ani.User})
	staff.OK(err)

	chart := "/kasus/" + string(c) + "/obat"
	page := staff.Get(chart)
	staff.See(page, "Mudah tersedak", "Alergi belum dikonfirmasi", allergy, medicine, "Dilaporkan ", "Sudah dibandingkan")
	compared := staff.Post(chart+"/laporan", "laporan", webtest.Between(page.HTML, `name="laporan" value="`, `"`))
	staff.See(compared, "Laporan mitra lainnya", medicine)
	staff.SeeNone(compared, "Sudah dibandingkan")

	t.Log("a later allergy warns of a running order")
	order := medicines.NewPrescription{Name: "Ibuprofen", Dose: "1 tablet", Times: []string{"19:00"}, Prescriber: "dr. Contoh"}
	_, err = medicines.Over(staff.Cases).Add(t.Context(), webtest.Ani, c, order)
	staff.OK(err)
	agent.Post(at, "allergies", "Ibuprofen")
	staff.See(staff.Get(chart), "Mitra melaporkan alergi terhadap Ibuprofen")
}
