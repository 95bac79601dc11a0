package browser_test

import (
	"net/http"
	"reflect"
	"testing"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/partner"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

// The proof of who she is comes between the click and the signature, and must not lose what she changed.
func TestTheHeadMendsAPreparedLetterAndSignsInOneClick(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := startChecked(t, "SRK", "BTR")
	srk := c.Of("SRK")
	offer := map[string]any{
		"kind": "transfer", "cases": []domain.CaseID{srk.Open("Sukinem", nil).ID}, "to": "BTR",
		"reason": "salah ketik", "wanted": "fisioterapi", "basis": "vital interest", "basisWhy": "tidak dapat menyatakan kehendak",
	}
	var p referral.Draft
	srk.Must("worker", http.MethodPost, "/prepared", map[string]any{"offer": offer, "ask": true}, &p)

	head := open(t, srk)
	head.signIn("head")
	head.visit("/rujukan/disiapkan/" + p.ID)
	head.click("Ubah")
	head.fill("reason", "perlu terapi setiap hari")
	head.click("Kirim rujukan")
	head.proveAgain()
	head.see("Ditandatangani dan tersimpan", "perlu terapi setiap hari")
	if srk.Must("worker", http.MethodGet, "/prepared/"+p.ID, nil, &p); len(p.Sent) != 1 || string(p.Sent[0]) != head.part(2) {
		t.Fatalf("the head is at %s, and the preparation is %+v", head.where(), p)
	}
	c.Of("BTR").WaitStage(p.Sent[0], "offered")
}

// Where others check referral letters first, nobody is told to hand over a draft. The
// worker is told once the letter is signed, and until it is delivered.
func TestACheckedLetterToAPartnerIsAnnouncedOnceSigned(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	srk := nodetest.Start(t, nil, "SRK").Of("SRK")
	var settings letter.Settings
	srk.Must("head", http.MethodGet, "/letters/settings", nil, &settings)
	checked := map[string]any{"heads": settings.Heads, "numberings": settings.Numberings, "checked": []string{"referral"}}
	srk.Must("head", http.MethodPut, "/letters/settings", nodetest.At{Version: settings.Version, Body: checked}, nil)
	srk.Must("head", http.MethodPost, "/partners", map[string]string{"name": "RSUD Contoh", "kind": "rumah sakit"}, nil)
	fields := map[string]string{
		"partner": "M00001", "reason": "demam", "wanted": "rawat inap", "basis": "vital interest", "basisWhy": "darurat",
	}
	var prepared referral.Draft
	id := srk.Open("Wagiyem", nil).ID
	srk.Must("worker", http.MethodPost, "/prepared", map[string]any{"outside": fields, "case": id, "ask": true}, &prepared)

	head, worker := open(t, srk), open(t, srk)
	head.signIn("head")
	head.visit("/rujukan/disiapkan/" + prepared.ID)
	head.submit()
	head.proveAgain()
	head.see("Suratnya masih draf", "Surat belum ditandatangani")
	head.click("Buka draf surat")
	at := "/letters/" + head.part(2)
	worker.signIn("worker")
	for _, step := range []struct {
		by, act string
		told    bool
	}{
		{"worker", "submit", false},
		{"supervisor", "check", false},
		{"supervisor", "initial", false},
		{"head", "sign", true},
		{"worker", "archive", true},
		{"worker", "deliver", false},
	} {
		var v letter.View
		srk.Must(step.by, http.MethodGet, at, nil, &v)
		said := nodetest.At{Version: v.Letter.Version, Body: map[string]string{"words": "diantar"}}
		srk.Must(step.by, http.MethodPost, at+"/acts/"+step.act, said, nil)
		worker.visit("/")
		if worker.says("Surat ke mitra sudah ditandatangani") != step.told {
			t.Errorf("after %s the worker reads:\n%s", step.act, worker.text())
		}
	}
}

// Whatever REST writes of a partner, the page shows and saves again. The fields come from
// the type, so a field that the template lacks fails here.
func (d *day) partnerThroughRESTAndPages() {
	want := partner.Details{
		Kind:       "lks",
		Region:     "33.72",
		Grade:      "B",
		Bidang:     "jaminan",
		Village:    "33.72.04.1010",
		Contacts:   []partner.ContactPerson{{Role: "lurah", Name: "Lurah Contoh", Phone: "0271000000"}},
		Agreements: []partner.Memo{{Number: "1/2025", Scope: "rawat inap", From: "2025-01-02", Until: "2027-03-04"}},
	}
	for field, value := range reflect.ValueOf(&want).Elem().Fields() {
		switch value.Interface() {
		case "":
			value.SetString("isi " + field.Name)
		case domain.Day(""):
			value.SetString("2028-02-29")
		case false:
			value.SetBool(true)
		}
		if value.IsZero() {
			d.Fatalf("give %s a value in this test", field.Name)
		}
	}
	var added, saved partner.Partner
	d.here.Must("head", http.MethodPost, "/partners", want, &added)
	head := d.at(d.here, "head")
	head.visit("/mitra/" + string(added.Code))
	head.submit()
	head.proveAgain()
	d.here.Must("head", http.MethodGet, "/partners/"+string(added.Code), nil, &saved)
	if saved.Version != 2 || !reflect.DeepEqual(saved.Details, want) {
		d.Errorf("the page saved %+v, want %+v", saved, want)
	}
}
