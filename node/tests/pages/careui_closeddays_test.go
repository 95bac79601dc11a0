package pages_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/office/publicrequest"
	"serasi/node/referrals/partnerintake"
	"serasi/node/tests/webtest"
)

func TestTheOneFormGivesEverybodyAPlace(t *testing.T) {
	w := webtest.NewStrict(t, webtest.CounterClerk)
	if at := w.Get("/kasus/baru").Request.URL.Path; at != "/loket" {
		t.Errorf("the old form leads to %s", at)
	}
	w.See(w.Post("/loket", "name", "Darmi", "age", "74", "need", "tongkat", "urgency", "normal", "desk", "C", "daftar", "1"), "SRK-2026-00001", "Nomor C 01")
	full := w.Post("/loket", "name", "Yusuf", "urgency", "normal", "desk", "C", "disabled", "1", "lengkap", "1")
	w.See(w.Post("/kasus/baru", webtest.WithHiddenFields(full, "name", "Yusuf", "urgency", "normal", "basis", "consent")...), "Nomor C 02")
	w.See(w.Post("/kasus/baru", "name", "Karto", "urgency", "normal", "basis", "consent"), "Nomor A 01")
	known := w.OpenCase(domain.NotUrgent, webtest.Named("Rahmat"))
	w.See(w.Post("/kasus/baru", "sini", string(known.ID)), "sudah diberi tahu", "Nomor A 02")
	w.Now = w.Now.Add(1e9)
	w.See(w.Post("/loket", "need", "obat", "case", string(known.ID)), "sudah punya nomor A 02")
	w.See(w.Get("/loket/nomor/2026-11-22-C002"), "Didahulukan")

	ticket := w.Post("/loket/panggil", "desk", "A").Request.URL.Path
	w.Become(webtest.Ani)
	w.See(w.Post(ticket, "state", "called"), "sudah memanggil nomor ini")
	w.Post(ticket, "state", "left")
	w.See(w.Get(ticket), "Sudah kembali")
	w.See(w.Post(ticket, "state", "waiting", "desk", "A"), "Giliran berikutnya")
	w.SeeNone(w.Post("/loket", "name", "Wagiyem", "urgency", "normal", "desk", "A", "daftar", "1"), "Nomor A")
}

func TestStaffAreAskedAboutAClosedDay(t *testing.T) {
	var requests *publicrequest.Service
	w := webtest.NewStrict(t, webtest.Head, func(c *webtest.Config) { requests = c.Requests })
	w.See(w.Get("/"), "keputusan bersama tiga menteri", "2027")
	w.See(w.Get("/kalender?perkiraan=1"), "masih perkiraan", "2027-03-10; libur nasional; Idulfitri")
	asked, err := requests.TakeDown(t.Context(), webtest.Head, publicrequest.Submission{Name: "Karto", Need: "tongkat"})
	w.OK(err)
	page := "/permintaan/" + string(asked.ID)
	onSunday := []string{"_versi", "1", "buat", "balas", "appointment.day.d", "29", "appointment.day.m", "11", "appointment.day.y", "2026", "appointment.time", "14.00"}
	w.See(w.Post(page, onSunday...), "tutup pada hari itu", `value="2026-11-29 14:00"`)
	w.See(w.Post(page, append(onSunday, "tetap", "2026-11-29 09:00")...), "tutup pada hari itu")
	w.See(w.Post(page, append(onSunday, "tetap", "2026-11-29 14:00")...), "Batalkan juga janji Minggu, 29 November")

	question := w.Post("/permintaan/pengaturan", "times", "09.00", "places", "2")
	w.See(question, "1 janji jatuh", "Karto", asked.Number)
	w.SeeNone(w.Get(page), "batal karena balai tutup")
	w.Post("/permintaan/pengaturan", webtest.WithHiddenFields(question)...)
	w.See(w.Get(page), "batal karena balai tutup")
	w.See(w.Post(page, "_versi", "3", "buat", "balas", "free", "2026-11-24 09:00"), "Janji dibuat untuk Selasa, 24 November")
	w.SeeNone(w.Post(page, "_versi", "4", "buat", "batal"), "Batalkan juga")

	w.Become(webtest.Ani)
	task := []string{"what", "antar", "due.d", "29", "due.m", "11", "due.y", "2026", "at", "9.00"}
	tasks := "/kasus/" + string(w.OpenCase(domain.NotUrgent, webtest.Named("Paimin")).ID) + "/tugas"
	if w.See(w.Post(tasks, task...), "tutup pada hari itu", `name="tetap"`); w.Store.Holds(table.Tasks, "antar") {
		t.Error("the task is saved without an answer")
	}
	if w.Post(tasks, append(task, "tetap", "2026-11-29")...); !w.Store.Holds(table.Tasks, "antar") {
		t.Error("the task is not saved")
	}
}

func TestTwoAtAPartnerLoseNothingOfOneDraft(t *testing.T) {
	staff, public := webtest.TwoPorts(t)
	front, back := webtest.NewAgent(staff, public, "M00001", "depan", partnerintake.FrontOffice), webtest.NewAgent(staff, public, "M00001", "belakang", partnerintake.BackOffice)
	edit := front.Post("/meja/kirim", "need", "kursi roda", "urgency", "normal").Request.URL.Path + "/ubah"
	version := func(a webtest.Answer) string {
		return regexp.MustCompile(`name="_versi" value="(\d+)"`).FindStringSubmatch(a.HTML)[1]
	}
	seen := version(back.Get(edit))
	front.Post(edit, "urgency", "normal", "_versi", seen, "need", "Sering kejang", "phone", "0800 1")
	stale := back.Post(edit, "urgency", "normal", "_versi", seen, "need", "kursi roda", "address", "Jebres")
	back.See(stale, "belum disimpan", "Sering kejang", `value="0800 1"`, `value="Jebres"`)
	merged := back.Post(edit, "urgency", "normal", "_versi", version(stale), "need", "Sering kejang; kursi roda", "address", "Jebres")
	back.See(merged, "Tersimpan", "Jebres")
	if body := public.Get("/minta").HTML; !strings.Contains(webtest.Between(body, "<main", "<h1"), "Sentra") {
		t.Errorf("the public page begins %s", webtest.Between(body, "<main", "<h1"))
	}
}

func TestStaffBookNothingInThePast(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani, webtest.WithHandoffs(&webtest.FakeHandoffs{}))
	c := w.Serve("Suparno", "1977")
	on := func(field, day string, more ...string) []string {
		return append(more, field+".d", day, field+".m", "11", field+".y", "2026")
	}
	w.Now = time.Date(2026, 11, 22, 9, 0, 0, 0, webtest.WIB)
	tasks := "/kasus/" + string(c.ID) + "/tugas"
	for _, day := range []string{"22", "20"} {
		w.See(w.Post(tasks, on("due", day, "what", "antar", "at", "7.00", "tetap", "2026-11-"+day)...), "sudah lewat")
	}
	if w.Store.Holds(table.Tasks, "antar") {
		t.Error("a task is booked for a time that is over")
	}
	if w.Post(tasks, on("due", "20", "what", "susul")...); !w.Store.Holds(table.Tasks, "susul") {
		t.Error("a task without a time cannot be overdue")
	}

	w.Post("/bengkel/baru", "kasus", c.Number, "device", "kursi_roda", "to", "SRK")
	device := w.LinkUnder("/bengkel")
	fitting := func(day, hour string, more ...string) webtest.Answer {
		return w.Post(device, on("appointment", day, append(more, "_versi", "1", "cara", "janji", "hour", hour)...)...)
	}
	w.See(fitting("22", "07.00"), "sudah lewat")
	w.See(fitting("29", "10.00"), "tutup pada hari itu", `name="tetap"`)
	w.See(fitting("29", "10.00", "tetap", "2026-11-29"), "2026, 10:00")
}
