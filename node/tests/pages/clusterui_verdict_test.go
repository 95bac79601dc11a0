package pages_test

import (
	"encoding/json"
	"net/http"
	"testing"

	"serasi/node/cluster/membership"
	"serasi/node/tests/webtest"
)

// A verdict is looked at, taken away to be signed, and handed in by somebody who
// typed whom it is about; the last signature ends it.
func TestVerdict(t *testing.T) {
	c := webtest.NewConsole()
	w := webtest.New(t, forAdmin(c))
	w.SignIn()
	if a := w.Get("/anggota"); !a.Has(`href="/anggota/SRK"`) || a.Has(`href="/anggota/GWA"`) {
		t.Errorf("the list leads nowhere: %s", a.HTML)
	}
	for act, says := range map[string]string{"": "72 jam", "?putusan=revoke": "undangan baru"} {
		if a := w.Get("/anggota/BKS" + act); !a.Has(says) || !a.Has("0 dari 2") || !a.Has("dapat terhenti") || !a.Has("serasi restore") {
			t.Errorf("%q: %s", act, a.HTML)
		}
	}
	a := w.Get("/anggota/BKS/berkas?putusan=revoke")
	var file membership.Motion
	if json.Unmarshal([]byte(a.HTML), &file) != nil || file.Act != "revoke" || file.Code != "BKS" || file.Standing != "" ||
		a.Header.Get("Content-Disposition") != `attachment; filename="revoke-BKS.json"` {
		t.Errorf("the file: %v %s", a.Header, a.HTML)
	}
	if a := w.Get("/anggota/XYZ"); a.StatusCode != http.StatusNotFound {
		t.Errorf("a balai that is none: %d", a.StatusCode)
	}
	send := func(code string) webtest.Answer {
		return w.Post("/anggota/BKS", "putusan", "revoke", "code", code, "signature", "{}")
	}
	if a := send("BKS"); !a.Has("Masukkan kata sandi sekali lagi") {
		t.Errorf("nobody asks again who it is: %d at %s", a.StatusCode, a.Request.URL)
	}
	if a := w.Prove("benar"); a.Request.URL.RequestURI() != "/anggota/BKS?putusan=revoke" || !a.Has("admin pusat lain menyusul") {
		t.Errorf("the first signature: %d at %s", a.StatusCode, a.Request.URL)
	}
	if a := send("MGL"); a.StatusCode != http.StatusUnprocessableEntity || !a.Has("bukan kode balai itu") {
		t.Errorf("another code: %d %s", a.StatusCode, a.HTML)
	}
	if a := send("BKS"); a.Request.URL.Path != "/anggota" || !a.Has("Sudah diputuskan") {
		t.Errorf("the last signature: %d at %s", a.StatusCode, a.Request.URL)
	}
}
