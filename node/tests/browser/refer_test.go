package browser_test

import (
	"fmt"
	"net/http"
	"os"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

// Nothing is chosen unseen: neither the balai nor the bed. What was chosen stands on each page of the offer.
func TestRujukHidesNoDecision(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK", "BKS", "GWA")
	srk, bks := c.Of("SRK"), c.Of("BKS")
	bks.Must("head", http.MethodPut, "/directory/own", nodetest.At{Body: map[string]any{
		"code": "BKS", "name": "Sentra Terpadu Pangudi Luhur", "address": "Jalan Contoh 5",
	}}, nil)
	later := srk.Offer(srk.Open("Budi Contoh", nil).ID, "BKS", map[string]any{"answerIn": 3600})
	page := "/kasus/" + string(srk.Open("Sumini Contoh", map[string]any{"need": "tempat tinggal", "urgency": "24h"}).ID) + "/rujuk"
	worker, head, there, admin := open(t, srk), open(t, srk), open(t, bks), open(t, srk)
	admin.signIn("admin")
	worker.signIn("worker")
	c.Kill("GWA")
	c.WaitFor("Gowa to be shown as silent", func() bool {
		worker.visit(page)
		return worker.says("tidak menjawab")
	})
	worker.see("1. Sentra Terpadu Pangudi Luhur", "sekitar 450 km", "sekitar 1.000 km", "Pindah balai, atau satu layanan saja?")
	worker.see("Kondisi kesehatan dan obat")
	worker.shootAs("rujuk")
	var chosen int
	worker.must(`document.querySelectorAll(':is([name=to], [name=kind], [name=residential]):checked').length`, &chosen)
	if chosen > 0 {
		t.Errorf("%d answers are chosen in advance", chosen)
	}
	c.WaitFor("the admin's first page to turn from green", func() bool {
		var warns bool
		admin.visit("/")
		admin.must(`!!document.querySelector('main .notice-wait, main .notice-bad') && !document.querySelector('main .notice-good')`, &warns)
		return warns && admin.says("Sentra Gau Mabaji")
	})
	admin.shootAs("hari-ini-admin")

	worker.pick("to", "BKS")
	worker.pick("givenBy", "person")
	worker.pick("how", "written")
	worker.pick("kind", "referral")
	if worker.says("Perlu tempat tidur di balai tujuan?") {
		t.Error("a service asks for a bed")
	}
	worker.pick("kind", "transfer")
	worker.submit()
	worker.see("apakah PM perlu tempat tidur")
	worker.pick("residential", "1")
	worker.submit()
	worker.see("Ada yang perlu diperbaiki", "Jenis kelamin") // a bed is in a house for women or for men
	worker.pick("pm.sex", "P")
	worker.submit()
	worker.see("Perlu tempat tidur", "sudah muncul di halaman Hari ini milik")
	head.signIn("head")
	head.fromToday(2, worker.where(), head.submit)
	var signed struct{ Sent []string }
	srk.Must("head", "GET", "/prepared/"+worker.part(3), nil, &signed)
	id := signed.Sent[0]
	head.visit("/rujukan/" + id)
	head.see("Perlu tempat tidur")

	bks.WaitStage(later.ID, "offered")
	bks.WaitStage(domain.HandoffID(id), "offered")
	newest := srk.Offer(srk.Open("Citra Contoh", nil).ID, "BKS", nil)
	bks.WaitStage(newest.ID, "offered")
	there.signIn("head")
	there.see("Perlu tempat tidur")
	there.visit("/kotak?pintu=balai")
	there.shootAs("rujukan")
	if list := there.tasks(); !strings.HasPrefix(list, "S. C.") || strings.Index(list, "B. C.") > strings.Index(list, "C. C.") {
		t.Errorf("the emergency, then the nearest deadline:\n%s", list)
	}
	there.visit("/rujukan/" + string(later.ID))
	there.see("Pengirim tidak meminta tempat tidur")
	there.visit("/rujukan/" + id)
	there.see("Perlu tempat tidur")
	there.click("Terima")
	there.proveAgain()
	srk.WaitStage(domain.HandoffID(id), "accepted")
	c.WaitFor("the driver's sheet to have the street", func() bool {
		head.visit("/rujukan/pengantar/" + id)
		return head.says("Jalan Contoh 5, Kota Bekasi")
	})
	srk.Act(domain.HandoffID(id), "depart", nil)
	bks.WaitStage(domain.HandoffID(id), "departed")
	there.visit("/rujukan/" + id + "/serah-terima")
	there.shootAs("serah-terima")
	var dates int
	if there.must(`document.querySelectorAll('main [name$=".y"], main [name="form.time"]').length`, &dates); dates != 1 {
		t.Errorf("the arrival asks for %d dates", dates)
	}
}

// pickTransfer answers on a referral form that it is a transfer, and whether it needs a bed: "1" or "0".
func (p *tab) pickTransfer(bed string) {
	p.t.Helper()
	p.pick("kind", "transfer")
	p.pick("residential", bed)
}

// shootAs takes a picture of a desk's screen and one of a telephone's, if pictures are asked for.
func (p *tab) shootAs(name string) {
	if os.Getenv("SCREENSHOTS") == "" {
		return
	}
	for _, width := range []int64{360, 1280} {
		p.width(width)
		shoot(p, fmt.Sprint(name, "-", width))
	}
}
