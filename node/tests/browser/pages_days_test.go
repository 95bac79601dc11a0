package browser_test

import (
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

// shootBoth keeps a wide and a narrow picture.
func shootBoth(p *tab, name string) {
	p.width(360)
	shoot(p, name+"-360")
	p.width(1280)
	shoot(p, name)
}

// fitsOneScreen holds the form of the counter to six questions, and its page to 900 px.
func fitsOneScreen(p *tab, whose string) {
	var questions, bottom int
	p.must(`new Set([...document.querySelectorAll('main form :is(input,select,textarea)')].filter(e => e.checkVisibility()).map(e => e.name)).size`, &questions)
	p.must(`Math.ceil(document.querySelector('main').lastElementChild.getBoundingClientRect().bottom + document.querySelector('footer').offsetHeight + parseFloat(getComputedStyle(document.querySelector('main')).paddingBottom))`, &bottom)
	p.t.Logf("%s: %d questions on %d px", whose, questions, bottom)
	if questions > 6 || bottom > 900 {
		p.t.Error("that is more than one screen")
	}
}

func TestTheCounterFitsOnOneScreenAndForgetsNobody(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	nodetest.AvoidMidnight(90 * time.Second)
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	var p *tab
	for _, login := range []string{"worker", "desk"} {
		p = open(t, b)
		p.signIn(login)
		p.visit("/kasus/baru") // the old address of the one form
		shootBoth(p, "loket-"+login)
		fitsOneScreen(p, login)
	}
	p.fill("name", "Darmi Contoh")
	p.pick("urgency", "3d")
	p.click("Daftarkan sebagai kasus")
	p.see("Nomor A 01", "SRK-")
	shootBoth(p, "terdaftar")
	p.visit("/loket")
	p.click("Panggil A 01")
	b.Must("desk", "POST", "/tickets", map[string]any{"need": "tongkat"}, nil)
	p.visit("/loket")
	fitsOneScreen(p, "desk, with somebody called and somebody waiting")
	p.click("Selesaikan A 01")
	p.click("Tidak hadir")
	p.see("cari pengunjung ini")
	shootBoth(p, "tidak-hadir")
	p.click("Sudah kembali: antre lagi")
	p.see("Giliran berikutnya")
}

func TestTheHeadClosesADayThatIsBooked(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	day := string(care.DefaultCalendar().After(domain.DayOf(time.Now()).Plus(2), 0))
	b.Must("head", "PUT", "/duty", map[string]any{"users": []domain.UserID{b.Worker()}}, nil)
	b.Must("worker", "POST", "/cases/"+string(b.Open("Karsono Contoh", nil).ID)+"/tasks", map[string]any{"what": "antar", "due": day, "at": "09:00"}, nil)
	asked, err := b.As("desk").TakeDownPublicRequest(t.Context(), client.Submission{Need: "tongkat", Reach: "0800 0000 0177"})
	if err == nil {
		_, err = b.As("desk").ReplyToPublicRequest(t.Context(), asked.ID, 1, client.WriteBack{Appointment: client.Appointment{Day: day, Time: "10:00"}})
	}
	if err != nil {
		t.Fatal(err)
	}
	b.Must("head", "PUT", "/public-port", map[string]any{"on": true}, nil)
	head := open(t, b).withoutScript()
	head.signIn("head")
	head.visit("/piket")
	head.see("Tidak semua yang piket akan menerima notifikasi")
	head.visit("/kalender")
	shootBoth(head, "kalender")
	head.fill("holidays", day+"; libur balai; Hari jadi")
	head.submit()
	head.see("2 janji jatuh", "Karsono Contoh", asked.Number)
	shootBoth(head, "yang-berjanji")
	head.click("Simpan dan beri tahu mereka")
	head.visit("/permintaan/" + asked.ID)
	head.see("batal karena balai tutup")
	shootBoth(head, "permintaan")

	asker := open(t, b).withoutScript()
	asker.origin = b.PublicURL()
	asker.visit("/status")
	asker.fill("code", asked.Code)
	asker.submit()
	asker.see("dibatalkan", "pilih waktu lain")
	shootBoth(asker, "batal")
}
