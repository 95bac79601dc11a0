package browser_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"serasi/node/domain/care"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

// serve fills a case of the world with a plan, its approval, a bed and a task.
func (w *world) serve(name string) {
	b := w.srk
	c := b.Open(name, map[string]any{"urgency": "3d"})
	at := "/cases/" + string(c.ID)
	var plan care.Record[care.Plan]
	b.Must("worker", http.MethodPost, at+"/plan/goals", nodetest.At{Body: map[string]any{
		"problem": "belum bisa berjalan", "aim": "berjalan 10 meter tanpa dipegang", "component": "K4a", "activity": "fisioterapi", "base": "residensial",
		"from": "2026-01-05", "until": "2026-12-31", "cost": 1_500_000, "funds": "APBN",
	}}, &plan)
	b.Must("worker", http.MethodPut, at+"/plan", nodetest.At{Version: plan.Version, Body: map[string]any{"withPerson": true, "withFamily": true}}, &plan)
	b.Must("head", http.MethodPost, at+"/plan/approve", nodetest.At{Version: plan.Version}, &plan)
	goal := plan.Data.Goals[0]
	b.Must("worker", http.MethodPost, at+"/services", map[string]any{
		"day": "2026-01-06", "component": "K4a", "activity": "fisioterapi", "base": "residensial", "goal": goal.ID, "amount": 1, "unit": "sesi", "provider": "Terapis",
	}, nil)
	b.Must("worker", http.MethodPost, at+"/tasks", map[string]any{"what": "Telepon Dinsos", "due": "2026-01-09"}, nil)
	var conference care.Record[care.Conference]
	b.Must("worker", http.MethodPost, at+"/conferences", map[string]any{
		"day": "2026-01-04", "topic": "Rencana tiga bulan", "people": []map[string]string{{"role": "psikolog", "name": "Contoh"}}, "decisions": "Tiga bulan di balai, lalu keluarga",
	}, &conference)
	w.ids["conference"] = string(conference.ID)
	var dormitory care.Dormitory
	b.Must("head", http.MethodPost, "/houses",
		map[string]any{"name": "Melati", "beds": []map[string]any{{"room": "A", "name": "1"}, {"room": "A", "name": "2"}}}, &dormitory)
	b.Must("worker", http.MethodPost, at+"/stays", map[string]any{"bed": dormitory.Beds[0].ID, "from": "2026-01-05"}, nil)
	w.ids["served"], w.ids["goal"], w.ids["house"] = string(c.ID), string(goal.ID), string(dormitory.ID)
}

// carePages are the pages of care in their states.
var carePages = []pageRow{
	{name: "plan", as: "worker", path: "/kasus/{served}/rencana", says: "berjalan 10 meter"},
	{name: "plan, none", as: "worker", path: "/kasus/{case}/rencana", says: "Asesmen dulu"},
	{name: "plan, on offer", as: "worker", path: "/kasus/{frozen}/rencana", says: "isi kasus tidak dapat diubah"},
	{name: "plan, forbidden", as: "admin", path: "/kasus/{served}/rencana", says: "Tidak diizinkan"},
	{name: "goal", as: "worker", path: "/kasus/{served}/rencana/tujuan", says: "Tujuan terukur"},
	{name: "goal, wrong", as: "worker", path: "/kasus/{served}/rencana/tujuan", says: "Ada yang perlu diperbaiki", do: (*tab).submit},
	{name: "goal to change", as: "worker", path: "/kasus/{served}/rencana/tujuan/{goal}", says: "Ubah tujuan"},
	{name: "result of a goal", as: "worker", path: "/kasus/{served}/rencana/tujuan/{goal}/hasil", says: "Catat hasil"},
	{name: "services", as: "worker", path: "/kasus/{served}/layanan", says: "fisioterapi"},
	{name: "services, none", as: "worker", path: "/kasus/{case}/layanan", says: "Belum ada rencana yang disetujui"},
	{name: "service", as: "worker", path: "/kasus/{served}/layanan/baru", says: "Kegiatan"},
	{name: "service, wrong", as: "worker", path: "/kasus/{served}/layanan/baru", says: "Ada yang perlu diperbaiki", do: (*tab).submit},
	{name: "aids, none", as: "worker", path: "/kasus/{bare}/layanan", says: "Belum ada alat bantu"},
	{name: "conferences", as: "worker", path: "/kasus/{served}/rencana", says: "Tiga bulan di balai"},
	{name: "conference", as: "worker", path: "/kasus/{served}/konferensi/baru", says: "Siapa yang hadir?"},
	{name: "conference to change", as: "worker", path: "/kasus/{served}/konferensi/{conference}", says: "Ubah pembahasan kasus"},
	{name: "conference, wrong", as: "worker", path: "/kasus/{served}/konferensi/baru", says: "Ada yang perlu diperbaiki", do: (*tab).submit},
	{name: "incident", as: "worker", path: "/kasus/{served}/kejadian/baru", says: "Kronologi"},
	{name: "civil papers, none", as: "worker", path: "/kasus/{served}/berkas", says: "Adminduk"},
	{name: "programmes, none", as: "worker", path: "/kasus/{served}/layanan", says: "Belum diperiksa"},
	{name: "visits, none", as: "worker", path: "/kasus/{served}/rencana", says: "bulan ke-3 dan ke-6"},
	{name: "tasks of a case", as: "worker", path: "/kasus/{served}/tugas", says: "Telepon Dinsos"},
	{name: "task, wrong", as: "worker", path: "/kasus/{served}/tugas", says: "Ada yang perlu diperbaiki", do: (*tab).submit},
	{name: "tasks", as: "worker", path: "/tugas", says: "Telepon Dinsos"},
	{name: "tasks, none", as: "head", path: "/tugas?milik=mine&jenis=aftercare", says: "Tidak ada tugas yang menunggu"},
	{name: "stay", as: "worker", path: "/kasus/{served}/layanan", says: "Melati, A, 1"},
	{name: "stay, none", as: "worker", path: "/kasus/{case}/layanan", says: "tidak tinggal di balai"},
	{name: "bed", as: "worker", path: "/kasus/{case}/hunian/masuk", says: "Tempat tidur"},
	{name: "absence, wrong", as: "worker", path: "/kasus/{served}/hunian/pergi", says: "Ada yang perlu diperbaiki", do: (*tab).submit},
	{name: "civil paper", as: "worker", path: "/kasus/{served}/adminduk/baru", says: "Catat dokumen"},
	{name: "aid", as: "worker", path: "/kasus/{served}/alat/baru", says: "Catat alat bantu"},
	{name: "programme", as: "worker", path: "/kasus/{served}/program/baru", says: "Catat keikutsertaan"},
	{name: "visit after the end", as: "worker", path: "/kasus/{served}/pascalayanan/baru", says: "Catat kunjungan"},
	{name: "another bed", as: "worker", path: "/kasus/{served}/hunian/pindah", says: "Pindah tempat tidur"},
	{name: "return", as: "worker", path: "/kasus/{served}/hunian/kembali", says: "Catat sudah kembali"},
	{name: "end of a stay", as: "worker", path: "/kasus/{served}/hunian/keluar", says: "Keluar dari asrama"},
	{name: "houses", as: "worker", path: "/hunian", says: "1 terisi, 1 kosong"},
	{name: "house", as: "head", path: "/hunian/asrama/{house}", says: "Ubah asrama"},
	{name: "house, wrong", as: "head", path: "/hunian/asrama", says: "Ada yang perlu diperbaiki", do: (*tab).submit},
	{name: "settle on the spot", as: "worker", path: "/kasus/{case}/selesai", says: "kasus ditutup"},
	{name: "ask around", as: "worker", path: "/kasus/{case}/tanya", says: "tanpa menyebut identitas PM"},
	{name: "asked around", as: "worker", path: "/kasus/{case}/tanya", says: "Pertanyaan dikirim", do: func(p *tab) { p.pick("to", "MGL"); p.submit() }},
	{name: "questions of others", as: "head", path: "/pertanyaan", says: "Tidak ada pertanyaan"},
	{name: "send back", as: "head", path: "/kasus/{served}/kembalikan", says: "Kembalikan rencana"},
	{name: "reopen", as: "worker", path: "/kasus/{served}/buka-lagi", says: "Urungkan penutupan kasus"},
	{name: "warnings", as: "worker", path: "/kasus/{served}/peringatan", says: "Peringatan dari kasus lain"},
	{name: "termination", as: "worker", path: "/kasus/{served}/terminasi", says: "1 tujuan belum ada hasilnya"},
	{name: "termination, wrong", as: "worker", path: "/kasus/{served}/terminasi", says: "Ada yang perlu diperbaiki", do: (*tab).submit},
	{name: "calendar", as: "worker", path: "/kalender", says: "Kalender kerja"},
	{name: "calendar to change", as: "head", path: "/kalender", says: "Hari libur"},
}

// TestACaseIsServedInTheBrowser goes from the first meal to the end of the
// service, with script and without it.
func TestACaseIsServedInTheBrowser(t *testing.T) {
	long.Test(t)
	inTwoWays(t, "without script", false, servedInTheBrowser)
}

func servedInTheBrowser(t *testing.T, script bool) {
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK")
	b := c.Of("SRK")
	at := "/kasus/" + string(b.Open("Ani Contoh", nil).ID)
	worker, head := open(t, b), open(t, b)
	if !script {
		worker, head = worker.withoutScript(), head.withoutScript()
	}
	worker.signIn("worker")
	head.signIn("head")
	today := func(p *tab, name string) {
		now := strings.Split(time.Now().In(time.FixedZone("WIB", 7*3600)).Format(time.DateOnly), "-")
		p.fill(name+".d", now[2])
		p.fill(name+".m", now[1])
		p.fill(name+".y", now[0])
	}

	worker.visit(at + "/layanan")
	worker.click("Catat layanan")
	worker.fill("component", "K1")
	worker.fill("activity", "makan malam")
	worker.fill("base", "residensial")
	worker.submit()
	worker.see("Makan malam", "Tersimpan.")

	worker.click("Asesmen dan rencana")
	worker.see("Asesmen dulu")
	worker.click("Tambah tujuan")
	worker.submit()
	worker.see("Ada yang perlu diperbaiki")
	worker.fill("problem", "belum bisa berjalan")
	worker.fill("aim", "berjalan 10 meter")
	worker.fill("component", "K4a")
	worker.fill("activity", "fisioterapi")
	worker.fill("base", "residensial")
	today(worker, "until")
	worker.submit()
	worker.see("Draf rencana versi 1", "belum dikirim")
	worker.press("Disusun bersama penerima manfaat")
	worker.click("Kirim ke supervisor")

	head.visit(at + "/rencana")
	head.click("Setujui rencana")
	head.see("Rencana disetujui.")

	head.visit("/hunian")
	head.see("Belum ada asrama")
	head.click("Tambah asrama")
	head.fill("name", "Melati")
	head.fill("beds", "A / 1")
	head.submit()
	head.see("0 terisi, 1 kosong")

	worker.visit(at + "/layanan")
	worker.click("Beri tempat tidur")
	worker.must(`(() => { const s = document.querySelector('select[name=bed]'); s.value = s.options[1].value; })()`, nil)
	worker.submit()
	worker.see("Melati, A, 1")

	worker.click("Asesmen dan rencana")
	worker.click("Tutup kasus")
	worker.see("1 tujuan belum ada hasilnya")
	worker.click("berjalan 10 meter")
	worker.fill("outcome", "tercapai")
	worker.submit()
	worker.see("Tercapai")
	worker.click("Tutup kasus")
	worker.fill("reason", "reunifikasi")
	worker.fill("outcome", "tercapai")
	worker.fill("destination", "rumah nenek")
	worker.fill("after", "kunjungan TKSK")
	worker.submit()
	worker.see("Kasus ditutup.", "rumah nenek")
	head.visit("/hunian")
	head.see("0 terisi, 1 kosong")
	worker.visit(at + "/tugas")
	worker.see("kunjungan pascalayanan bulan ke-3")
	worker.visit(at + "/rencana")
	worker.click("Catat kunjungan")
	worker.fill("way", "telepon")
	worker.fill("month", "3")
	worker.fill("condition", "sehat")
	worker.submit()
	worker.see("sehat")
	worker.visit(at + "/tugas")
	if worker.says("bulan ke-3") {
		t.Error("the visit of month 3 is still due")
	}
	worker.quiet()
	head.quiet()
}
