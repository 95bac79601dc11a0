package browser_test

import (
	"testing"
	"time"

	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

var deathPages = []pageRow{
	{name: "death", as: "worker", path: "/kasus/{case}/kematian", says: "Tanggal meninggal"},
	{name: "death, wrong", as: "worker", path: "/kasus/{case}/kematian", says: "Ada yang perlu diperbaiki", do: (*tab).submit},
}

func TestAGuardianDiesAndItWasAMistake(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK", "MGL")
	w := &world{c: c, srk: c.Of("SRK"), mgl: c.Of("MGL")}
	surti, nanda := string(w.srk.Open("Surti Contoh", nil).ID), string(w.srk.Open("Nanda Contoh", nil).ID)
	for _, kind := range []string{"grandparent", "guardian"} {
		w.srk.Must("worker", "POST", "/cases/"+nanda+"/relations", map[string]string{"other": surti, "kind": kind}, nil)
	}
	p := w.tabOf(t, pageRow{as: "worker"}, "id")
	p.visit("/kasus/" + surti + "/rujuk")
	p.see("mereka tetap di sini", "Nanda Contoh")
	p.shootBoth("tetap-di-sini")

	p.visit("/kasus/" + surti + "/rencana")
	p.click("Catat bahwa PM meninggal dunia")
	p.shootBoth("kematian")
	yesterday := time.Now().AddDate(0, 0, -1)
	for part, layout := range map[string]string{"d": "2", "m": "1", "y": "2006"} {
		p.fill("day."+part, yesterday.Format(layout))
	}
	p.submit()
	p.pick("sure", "1") // the case was opened today
	p.submit()
	p.see("Meninggal dunia pada", "Tutup kasus")
	p.shootBoth("sesudah-kematian")
	p.visit("/")
	p.see("PM meninggal dunia: tutup kasusnya", "Walinya meninggal dunia. Pastikan siapa yang mengurusnya sekarang")
	p.shootBoth("hari-ini-kematian")
	p.visit("/kasus/" + surti)
	p.shootBoth("kasus-kematian")

	p.click("perbaiki catatan ini")
	p.fill("why", "Tertukar dengan tetangganya")
	p.click("Tandai salah input")
	p.see("Catatan kematiannya sudah ditarik", "Periksa tempat tidur")
	c.Check()
}
