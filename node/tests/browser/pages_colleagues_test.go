package browser_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload/caseforms"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/forms"
	"serasi/node/domain/staffing"
	"serasi/node/office/report"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

var colleaguePages = []pageRow{
	{name: "medicines", as: "worker", path: "/kasus/{served}/obat", says: "Metformin 500 mg"},
	{name: "medicines, wrong", as: "worker", path: "/kasus/{bare}/obat", says: "Ada yang perlu diperbaiki", do: (*tab).submit},
	{name: "medicine", as: "worker", path: "/kasus/{served}/obat/{medicine}", says: "Hentikan obat ini"},
	{name: "dose", as: "worker", path: "/kasus/{served}/obat/{medicine}/dosis?jam=00:00", says: "Apa yang terjadi?"},
	{name: "single dose", as: "worker", path: "/kasus/{served}/obat/sekali", says: "tidak dijadwalkan lagi"},
	{name: "return", as: "worker", path: "/kasus/{served}/obat/kembali", says: "Tidak ada yang perlu Anda jawab"},
	{name: "back, never away", as: "worker", path: "/kasus/{served}/obat/sudah-kembali", says: "Tidak ada yang perlu Anda jawab"},
	{name: "open doses", as: "worker", path: "/kasus/{served}/obat/tertunda", says: "Satu per satu"},
	{name: "return of a nurse", as: "nurse", path: "/dampingan/{served}/obat/kembali", says: "Tidak ada yang perlu Anda jawab"},
	{name: "open doses of a nurse", as: "nurse", path: "/dampingan/{served}/obat/tertunda", says: "Satu per satu"},
	{name: "travel sheet", as: "worker", path: "/kasus/{frozen}/obat/lembar-jalan", says: "Obat yang diberikan di jalan"},
	{name: "travel sheet of a nurse", as: "nurse", path: "/dampingan/{frozen}/obat/lembar-jalan", says: "mungkin tidak lengkap"},
	{name: "brief with doses", as: "nurse", path: "/dampingan/{served}", says: "Obat hari ini"},
	{name: "medicines of a nurse", as: "nurse", path: "/dampingan/{served}/obat", says: "Metformin 500 mg"},
	{name: "medicine of a nurse", as: "nurse", path: "/dampingan/{served}/obat/{medicine}", says: "Hentikan obat ini"},
	{name: "dose of a nurse", as: "nurse", path: "/dampingan/{served}/obat/{medicine}/dosis?jam=00:00", says: "Apa yang terjadi?"},
	{name: "asked section", as: "nurse", path: "/dampingan/{served}/bagian/{asked}", says: "meminta Anda mengisi"},
}

// nurseServed gives the case that is served a medicine, and asks the nurse for a section.
func (w *world) nurseServed(nurse domain.UserID) {
	at := "/cases/" + w.ids["served"]
	var medicine care.Record[care.Medicine]
	var sheet forms.FormInstance
	var asked forms.Request
	w.srk.Must("head", "POST", at+"/team", access.NewTeamMember{User: nurse, As: string(staffing.Nurse)}, nil)
	w.srk.Must("worker", "POST", at+"/forms", map[string]string{"form": "F3"}, &sheet)
	w.srk.Must("worker", "POST", at+"/forms/"+string(sheet.ID)+"/requests",
		caseforms.NewSectionRequest{Section: "biologis", To: nurse}, &asked)
	w.srk.Must("worker", "POST", at+"/medicines", tablet("Metformin 500 mg", "00:00", "12:00", "19:00"), &medicine)
	w.ids["medicine"], w.ids["asked"] = string(medicine.ID), string(asked.ID)
}

func tablet(name string, times ...string) care.Prescription {
	return care.Prescription{Name: name, Dose: "1 tablet, sesudah makan", Times: times, Prescriber: "dr. Laksmi"}
}

func signedIn(t *testing.T, b *nodetest.Balai, login string) *tab {
	p := open(t, b).withoutScript()
	p.signIn(login)
	return p
}

func (p *tab) lacks(words ...string) {
	p.t.Helper()
	for _, w := range words {
		if p.says(w) {
			p.t.Errorf("%s says %q:\n%s", p.where(), w, p.text())
		}
	}
}

// No page has its script.
func TestColleaguesDoTheirOwnPart(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	nodetest.AvoidMidnight(3 * time.Minute)
	c := nodetest.Start(t, nil, "SRK", "MGL")
	b := c.Of("SRK")
	slamet := b.Open("Slamet Contoh", map[string]any{"need": "Lumpuh sisi kanan setelah stroke"})
	worker := signedIn(t, b, "worker")
	askThePsychologist(t, b, worker, slamet.ID)
	recordSessions(t, b, worker, slamet.ID)
	giveMedicines(t, b, worker, slamet.ID)
	goOnWithMedicines(t, b, c.Of("MGL"), slamet.ID)
	c.Check()
}

func askThePsychologist(t *testing.T, b *nodetest.Balai, worker *tab, id domain.CaseID) {
	b.Hire("maya", staffing.Psychologist)
	var sheet forms.FormInstance
	at := "/cases/" + string(id) + "/forms"
	b.Must("worker", "POST", at, map[string]string{"form": "F3"}, &sheet)
	at += "/" + string(sheet.ID)
	b.Must("worker", "PUT", at+"/sections/sosial", nodetest.At{Body: map[string]any{"values": forms.Values{"ekonomi": {"Banyak utang"}}}}, nil)
	worker.visit("/kasus/" + string(id) + "/asesmen?minta=1")
	worker.fill("question", "Apakah ia depresi?")
	worker.shootBoth("ask")
	worker.click("Kirim permintaan")
	worker.see("Diminta dari Uji maya")

	maya := signedIn(t, b, "maya")
	maya.see("Slamet Contoh", "Uji worker meminta Anda")
	maya.click("Isi bagian Anda")
	maya.see("Slamet Contoh", "Lumpuh sisi kanan", "Apakah ia depresi?")
	maya.lacks("Banyak utang", "Sosial dan keluarga")
	maya.shootBoth("asked")
	maya.fill("trauma", "Murung sejak stroke")
	maya.click("Simpan dan tanda tangani")
	maya.see("Ada yang perlu diperbaiki")
	maya.must(`document.querySelectorAll('main input[name$="._belum"], main input[value="`+domain.NotYet+`"]').forEach(e => e.checked = e.name !== 'trauma._belum')`, nil)
	maya.click("Simpan dan tanda tangani")
	maya.see("Bagian Anda sudah ditandatangani")
	maya.lacks("Slamet Contoh")

	worker.visit("/")
	worker.see("Uji maya sudah mengisi dan menandatangani")
	worker.click("Buka asesmen")
	worker.see("Uji maya · psikolog", "untuk bagian Psikologis")
	worker.fill("profession", "psikolog")
	worker.fill("name", "Siapa Saja")
	worker.click("Catat tanda tangan")
	worker.see("Nama Siapa Saja (psikolog) diketik oleh Uji worker")
	worker.shootBoth("signed")
	var view forms.InstanceView
	b.Must("worker", "GET", at, nil, &view)
	if g := view.Sheet.Signatures; g[0].Signer != "Uji maya" || g[1].TypedBy != "Uji worker" || view.Sections[1].Answer.Values.One("trauma") != "Murung sejak stroke" {
		t.Errorf("REST has %+v", view)
	}
}

func recordSessions(t *testing.T, b *nodetest.Balai, worker *tab, id domain.CaseID) {
	at, today := "/cases/"+string(id), domain.DayOf(time.Now().In(time.FixedZone("WIB", 7*3600)))
	joinTeam(b, "bayu", staffing.Therapist, id)
	var plan care.Record[care.Plan]
	for _, g := range [][3]string{{"Berjalan sendiri ke kamar mandi", "K4a", "fisioterapi"}, {"Lebih tenang menghadapi sakitnya", "K4b", "konseling"}} {
		b.Must("worker", "POST", at+"/plan/goals", nodetest.At{Version: plan.Version, Body: map[string]any{
			"problem": "stroke", "aim": g[0], "component": g[1], "activity": g[2], "base": "residensial", "from": today, "until": today.Plus(60), "sessions": 12,
		}}, &plan)
	}
	b.Must("worker", "PUT", at+"/plan", nodetest.At{Version: plan.Version, Body: care.PlanHead{WithPerson: true}}, &plan)
	b.Must("head", "POST", at+"/plan/approve", nodetest.At{Version: plan.Version}, nil)
	var dormitory care.Dormitory
	b.Must("head", "POST", "/houses",
		map[string]any{"name": "Cempaka", "beds": []care.Bed{{Name: "C1"}, {Name: "C2"}, {Name: "C3"}, {Name: "C4"}}}, &dormitory)
	b.Must("worker", "POST", at+"/stays", care.Admission{Bed: dormitory.Beds[1].ID, From: today}, nil)
	b.Must("worker", "POST", at+"/programmes", care.Programme{Code: "DTSEN", State: "terverifikasi", Seen: today, Decile: 2}, nil)

	worker.visit("/kasus/" + string(id) + "/layanan")
	worker.see("Desil DTSEN: 2", "Cempaka, C2", "0 dari 12 kali")
	worker.click("Catat fisioterapi")
	worker.see("1 dari 12 kali")

	bayu := signedIn(t, b, "bayu")
	bayu.click("Slamet Contoh")
	bayu.see("Lumpuh sisi kanan", "Berjalan sendiri ke kamar mandi")
	bayu.lacks("Lebih tenang", "Obat hari ini")
	bayu.fill("remark", "Berjalan 12 meter dengan tongkat")
	bayu.fill("minutes", "45")
	bayu.click("Simpan sesi")
	bayu.see("1 dari 12 kali", "Uji bayu · 45 menit")
	bayu.shootBoth("therapist")

	worker.click("Catat konseling")
	worker.see("Berjalan 12 meter")
	worker.click("Tandai salah input")
	var month report.Report
	b.Must("head", "GET", "/reports/"+string(today[:7]), nil, &month)
	if f, _ := domain.First(month.Figures, func(f report.Figure) bool { return f.Code == "k4" }); f.Value != 1 {
		t.Errorf("the month counts %+v", f)
	}
	bayu.visit("/laporan/saya?bulan=" + string(today[:7]))
	if text := strings.Join(strings.Fields(bayu.text()), " "); !strings.Contains(text, "Kasus didampingi 1") {
		t.Errorf("his own report says: %s", text)
	}
}

func giveMedicines(t *testing.T, b *nodetest.Balai, worker *tab, id domain.CaseID) {
	joinTeam(b, "yanti", staffing.Nurse, id)
	joinTeam(b, "wulan", staffing.Nurse, id)
	now := time.Now().In(time.FixedZone("WIB", 7*3600))
	yanti, wulan := signedIn(t, b, "yanti"), signedIn(t, b, "wulan")
	yanti.click("Slamet Contoh")
	yanti.click("Catat obat dan alergi")
	yanti.fill("to", "Amoksisilin")
	yanti.click("Simpan alergi")
	yanti.fill("name", "Metformin 500 mg")
	yanti.fill("dose", "1 tablet, sesudah makan")
	yanti.fill("prescriber", "dr. Laksmi")
	yanti.click("Lihat jadwalnya")
	yanti.see("pilih jamnya")
	yanti.fill("other", now.Format("15.04"))
	yanti.click("Lihat jadwalnya")
	yanti.see("Belum pernah tercatat diberikan", "Resep baru mulai")
	yanti.click("Masukkan ke daftar obat")
	yanti.see("bandingkan obat ini dengan alergi")
	yanti.pick("allergiesCompared", "1")
	yanti.click("Masukkan ke daftar obat")
	b.Must("worker", "POST", "/cases/"+string(id)+"/medicines", tablet("Dolutegravir 50 mg", now.Add(6*time.Hour).Format("15:04")), nil)
	yanti.visit("/dampingan/" + string(id) + "/obat")
	yanti.shootBoth("medicines")
	worker.visit("/kasus/" + string(id) + "/layanan")
	worker.shootBoth("layanan")

	for _, p := range []*tab{yanti, wulan} {
		p.visit("/")
		p.see("Obat pukul " + now.Format("15.04") + " belum dicatat")
		p.lacks("Metformin")
		p.shootBoth("nurse-today")
		p.click("Catat obat")
		p.see("Alergi: Amoksisilin")
	}
	yanti.shootBoth("nurse")
	yanti.click("Catat diberikan")
	yanti.accessible()
	wulan.click("Catat diberikan")
	wulan.see("Jangan diberikan lagi", "Uji yanti")
	wulan.shootBoth("dose")
	planChange(wulan, id, now)
	yanti.visit("/dampingan/" + string(id))
	yanti.click("Diberikan")
	yanti.pick("outcome", care.DoseRefused)
	yanti.fill("remark", "dimuntahkan")
	yanti.click("Simpan catatan obat")
	yanti.see("PM menolak", "dimuntahkan")
	yanti.visit("/")
	yanti.lacks("Obat pukul " + now.Format("15.04"))

	head := signedIn(t, b, "head")
	head.visit("/kasus/" + string(id) + "/layanan")
	head.see("Metformin")
	head.lacks("Dolutegravir", "Catat diberikan")
}

// planChange doubles a daily dose from the day after tomorrow.
func planChange(p *tab, id domain.CaseID, due time.Time) {
	p.visit("/dampingan/" + string(id) + "/obat")
	p.click("Ubah atau hentikan : Metformin")
	p.fill("dose", "2 tablet")
	p.click("Lihat jadwalnya")
	p.lacks("Masih resep lama")
	p.pick("startsAt", due.AddDate(0, 0, 2).Format("20060102T1504"))
	p.pick("allergiesCompared", "1")
	p.click("Simpan obat")
	p.see("Periksa sebelum menyimpan", "Terakhir hari ini", "· 1 tablet, sesudah makan", "Masih resep lama", "· 2 tablet")
	p.accessible()
	p.shootBoth("preview")
	p.click("Simpan obat")
	p.see("1 tablet, sesudah makan, pukul", ": Metformin 500 mg, 2 tablet")
}

func goOnWithMedicines(t *testing.T, b, next *nodetest.Balai, id domain.CaseID) {
	h := b.Offer(id, "MGL", nil)
	next.WaitStage(h.ID, "offered")
	next.Act(h.ID, "accept", nil)
	b.WaitStage(h.ID, "accepted")
	next.WaitPacket(h.ID)
	next.Act(h.ID, "receive", nil)
	b.WaitStage(h.ID, "received")
	next.WaitStage(h.ID, "received")
	there := next.Handoff(h.ID).Case
	next.Assign(there)
	joinTeam(next, "sari", staffing.Nurse, there)

	signedIn(t, b, "yanti").lacks("Slamet Contoh")
	sari := signedIn(t, next, "sari")
	sari.click("Periksa obat")
	sari.see("Cocokkan lembar jalan", "Alergi: Amoksisilin")
	next.Must("worker", http.MethodPost, "/cases/"+string(there)+"/doses/return", map[string]string{"changed": "unknown"}, nil)
	medicines := "/dampingan/" + string(there) + "/obat"
	sari.visit(medicines + "/sekali")
	sari.see("tidak dijadwalkan lagi")
	sari.visit(medicines)
	sari.see("Ada obat yang belum cocok", "dimuntahkan")
	sari.shootBoth("brought")
	sari.click("Lanjutkan di sini, alergi sudah dicek : Dolutegravir")
	sari.click("Metformin 500 mg")
	sari.fill("why", "dr. Hadi: gula darah normal")
	sari.click("Hentikan obat")
	sari.visit(medicines)
	sari.see("Obat yang sudah dihentikan")
	sari.visit("/")
	sari.lacks("Periksa obat")
}
