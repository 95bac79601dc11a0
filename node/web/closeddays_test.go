package web_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/district"
	"serasi/node/request"
	"serasi/node/web"
)

func TestTheOneFormGivesEverybodyAPlace(t *testing.T) {
	w := newStrictWorld(t, counterClerk)
	if at := w.get("/kasus/baru").Request.URL.Path; at != "/loket" {
		t.Errorf("the old form leads to %s", at)
	}
	w.see(w.post("/loket", "name", "Darmi", "age", "74", "need", "tongkat", "urgency", "normal", "desk", "C", "daftar", "1"), "SRK-2026-00001", "Nomor C 01")
	full := w.post("/loket", "name", "Yusuf", "urgency", "normal", "desk", "C", "disabled", "1", "lengkap", "1")
	w.see(w.post("/kasus/baru", withHiddenFields(full, "name", "Yusuf", "urgency", "normal", "basis", "consent")...), "Nomor C 02")
	w.see(w.post("/kasus/baru", "name", "Karto", "urgency", "normal", "basis", "consent"), "Nomor A 01")
	known := w.open(casework.NotUrgent, named("Rahmat"))
	w.see(w.post("/kasus/baru", "sini", string(known.ID)), "sudah diberi tahu", "Nomor A 02")
	w.now = w.now.Add(1e9)
	w.see(w.post("/loket", "need", "obat", "case", string(known.ID)), "sudah punya nomor A 02")
	w.see(w.get("/loket/nomor/2026-11-22-C002"), "Didahulukan")

	ticket := w.post("/loket/panggil", "desk", "A").Request.URL.Path
	w.become(ani)
	w.see(w.post(ticket, "state", "called"), "sudah memanggil nomor ini")
	w.post(ticket, "state", "left")
	w.see(w.get(ticket), "Sudah kembali")
	w.see(w.post(ticket, "state", "waiting", "desk", "A"), "Giliran berikutnya")
	w.seeNone(w.post("/loket", "name", "Wagiyem", "urgency", "normal", "desk", "A", "daftar", "1"), "Nomor A")
}

func TestStaffAreAskedAboutAClosedDay(t *testing.T) {
	var requests *request.Service
	w := newStrictWorld(t, head, func(c *web.Config) { requests = c.Requests })
	w.see(w.get("/"), "keputusan bersama tiga menteri", "2027")
	w.see(w.get("/kalender?perkiraan=1"), "masih perkiraan", "2027-03-10; libur nasional; Idulfitri")
	asked, err := requests.TakeDown(t.Context(), head, request.Submission{Name: "Karto", Need: "tongkat"})
	w.ok(err)
	page := "/permintaan/" + string(asked.ID)
	onSunday := []string{"_versi", "1", "buat", "balas", "appointment.day.d", "29", "appointment.day.m", "11", "appointment.day.y", "2026", "appointment.time", "14.00"}
	w.see(w.post(page, onSunday...), "tutup pada hari itu", `value="2026-11-29 14:00"`)
	w.see(w.post(page, append(onSunday, "tetap", "2026-11-29 09:00")...), "tutup pada hari itu")
	w.see(w.post(page, append(onSunday, "tetap", "2026-11-29 14:00")...), "Batalkan juga janji Minggu, 29 November")

	question := w.post("/permintaan/pengaturan", "times", "09.00", "places", "2")
	w.see(question, "1 janji jatuh", "Karto", asked.Number)
	w.seeNone(w.get(page), "batal karena balai tutup")
	w.post("/permintaan/pengaturan", withHiddenFields(question)...)
	w.see(w.get(page), "batal karena balai tutup")
	w.see(w.post(page, "_versi", "3", "buat", "balas", "free", "2026-11-24 09:00"), "Janji dibuat untuk Selasa, 24 November")
	w.seeNone(w.post(page, "_versi", "4", "buat", "batal"), "Batalkan juga")

	w.become(ani)
	task := []string{"what", "antar", "due.d", "29", "due.m", "11", "due.y", "2026", "at", "9.00"}
	tasks := "/kasus/" + string(w.open(casework.NotUrgent, named("Paimin")).ID) + "/tugas"
	if w.see(w.post(tasks, task...), "tutup pada hari itu", `name="tetap"`); w.shelf.Holds(table.Tasks, "antar") {
		t.Error("the task is saved without an answer")
	}
	if w.post(tasks, append(task, "tetap", "2026-11-29")...); !w.shelf.Holds(table.Tasks, "antar") {
		t.Error("the task is not saved")
	}
}

func TestTwoAtAPartnerLoseNothingOfOneDraft(t *testing.T) {
	staff, public := twoPorts(t)
	front, back := newAgent(staff, public, "M00001", "depan", district.FrontOffice), newAgent(staff, public, "M00001", "belakang", district.BackOffice)
	edit := front.post("/meja/kirim", "need", "kursi roda").Request.URL.Path + "/ubah"
	version := func(a answer) string {
		return regexp.MustCompile(`name="_versi" value="(\d+)"`).FindStringSubmatch(a.body)[1]
	}
	seen := version(back.get(edit))
	front.post(edit, "_versi", seen, "need", "Sering kejang", "phone", "0800 1")
	stale := back.post(edit, "_versi", seen, "need", "kursi roda", "address", "Jebres")
	back.see(stale, "belum disimpan", "Sering kejang", `value="0800 1"`, `value="Jebres"`)
	back.see(back.post(edit, "_versi", version(stale), "need", "Sering kejang; kursi roda", "address", "Jebres"), "Tersimpan", "Jebres")
	if body := public.get("/minta").body; !strings.Contains(between(body, "<main", "<h1"), "Sentra") {
		t.Errorf("the public page begins %s", between(body, "<main", "<h1"))
	}
}

func TestStaffBookNothingInThePast(t *testing.T) {
	w := newStrictWorld(t, ani, desks(&tray{}))
	c := w.serve("Suparno", "1977")
	on := func(field, day string, more ...string) []string {
		return append(more, field+".d", day, field+".m", "11", field+".y", "2026")
	}
	w.now = time.Date(2026, 11, 22, 9, 0, 0, 0, wib)
	tasks := "/kasus/" + string(c.ID) + "/tugas"
	for _, day := range []string{"22", "20"} {
		w.see(w.post(tasks, on("due", day, "what", "antar", "at", "7.00", "tetap", "2026-11-"+day)...), "sudah lewat")
	}
	if w.shelf.Holds(table.Tasks, "antar") {
		t.Error("a task is booked for a time that is over")
	}
	if w.post(tasks, on("due", "20", "what", "susul")...); !w.shelf.Holds(table.Tasks, "susul") {
		t.Error("a task without a time cannot be overdue")
	}

	w.post("/bengkel/baru", "kasus", c.Number, "device", "kursi_roda", "to", "SRK")
	device := w.linkUnder("/bengkel")
	fitting := func(day, hour string, more ...string) answer {
		return w.post(device, on("appointment", day, append(more, "_versi", "1", "cara", "janji", "hour", hour)...)...)
	}
	w.see(fitting("22", "07.00"), "sudah lewat")
	w.see(fitting("29", "10.00"), "tutup pada hari itu", `name="tetap"`)
	w.see(fitting("29", "10.00", "tetap", "2026-11-29"), "2026, 10:00")
}
