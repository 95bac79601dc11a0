package e2e_test

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"serasi/node/casework/care"
	"serasi/node/nodetest"
)

// sendNeed fills in the one field that a request needs, and sends it.
func (p *tab) sendNeed() {
	p.fill("need", "Perlu kursi roda.")
	p.submit()
}

var homePages = []pageRow{
	{name: "ask from home", at: "public", path: "/minta", says: "Ada yang perlu bantuan?"},
	{name: "ask from home, empty", at: "public", path: "/minta", says: "Ada yang perlu diperbaiki", do: (*tab).submit},
	{name: "follow, wrong code", at: "public", path: "/status", says: "periksa tiap hurufnya", do: (*tab).submit},
	{name: "follow", at: "public", path: "/minta", says: "Simpan kode ini", do: (*tab).sendNeed},
	{name: "complain from home", at: "public", path: "/adu", says: "Ada keluhan?"},
	{name: "request by telephone", as: "worker", path: "/permintaan/baru", says: "Simpan kode ini", do: (*tab).sendNeed},
	{name: "requests from home", as: "worker", path: "/permintaan", says: "Perlu kursi roda."},
	{name: "request from home", as: "worker", path: "/permintaan", says: "Jadikan kasus", do: func(p *tab) {
		p.leave(func() { p.hit(`document.querySelector('main a[href^="/permintaan/"]')`, "the first request") })
	}},
	{name: "code for a case", as: "worker", path: "/kasus/{case}/kode", says: "Siapa yang memegang kode?"},
	{name: "public port", as: "head", path: "/permintaan/pengaturan", says: "Janji yang bisa dipesan"},
}

// The family has a narrow telephone without script.
func TestAFamilyInBekasiFollowsAFatherToABedInGowa(t *testing.T) {
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "BKS", "GWA")
	bekasi, gowa := c.Of("BKS"), c.Of("GWA")
	family := open(t, bekasi).withoutScript()
	family.origin = bekasi.PublicURL()
	family.width(320)
	reads := func(p *tab, path, words string) {
		t.Helper()
		c.WaitFor(words, func() bool { p.visit(path); return p.says(words) })
	}
	isLight := func() {
		t.Helper()
		l := family.loaded()
		weight := l.bytes + l.assets(t)
		if t.Logf("%s: %.0f bytes", family.where(), weight); weight > 15<<10 {
			t.Error("that is more than 15 KiB")
		}
		family.narrow("320 px")
	}

	family.visit("/")
	isLight()
	family.pick("age", "older")
	family.fill("need", "Ayah tinggal sendiri dan sering jatuh.")
	family.fill("place", "Gowa")
	family.fill("reach", "0800 0000 0142")
	family.click("Minta bantuan")
	family.see("sudah kami terima")
	isLight()
	code := regexp.MustCompile(`\b[0-9A-Z]{4}( [0-9A-Z]{4}){3}\b`).FindString(family.text())

	desk := open(t, bekasi)
	desk.signIn("desk")
	desk.click("Baca dan jawab")
	desk.click("Kirim ke balai itu")
	reads(family, "/status", "diteruskan ke Sentra Gau Mabaji")

	worker := open(t, gowa)
	worker.signIn("worker")
	reads(worker, "/permintaan", "sering jatuh")
	worker.click("Lansia")
	worker.see("0800 0000 0142")
	worker.fill("name", "Daeng Contoh")
	worker.pick("consent.givenBy", "person")
	worker.pick("consent.how", "spoken")
	worker.click("Buka kasus")
	worker.see("Daeng Contoh", "sering jatuh")
	var house care.House
	gowa.Must("head", http.MethodPost, "/houses", map[string]any{"name": "Melati", "beds": []any{map[string]string{"room": "A", "name": "1"}}}, &house)
	worker.visit("/kasus/" + worker.part(2) + "/hunian/masuk")
	worker.fill("bed", string(house.Beds[0].ID))
	worker.submit()

	family.leave(func() { family.hit(`document.querySelector('[data-quick]')`, "the quick exit") })
	family.visit("/status")
	family.fill("code", strings.ToLower(code))
	family.submit()
	reads(family, "/status", "Sudah mendapat tempat tidur")
	if family.says("Daeng") || family.says("Melati") {
		t.Errorf("the page says too much:\n%s", family.text())
	}
	c.Check()
}
