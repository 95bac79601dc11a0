package web_test

import (
	"context"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/counter"
	"serasi/node/directory"
	"serasi/node/report"
	"serasi/node/request"
	"serasi/node/room"
	"serasi/node/web"
)

var counterClerk = actor(0xa4, "Loket", casework.FrontDesk)

const firstTicket = "2026-11-22-A001"

func (r *rooms) newCounter(requests *request.Service) *counter.Service {
	svc, err := counter.New(counter.Config{
		Base: room.Base{
			Guard: casework.Guard{Store: r.shelf, Gate: r.gate, Trail: noTrail{}},
			Zone:  wib,
			Clock: r.clock,
			Shred: func(context.Context, ...string) error { return nil },
		},
		Cases:    r.load,
		Requests: requests,
	})
	r.ok(err)
	return svc
}

func (w *world) seeNone(a answer, texts ...string) {
	w.t.Helper()
	for _, text := range texts {
		if a.has(text) {
			w.t.Errorf("%s shows %q", a.Request.URL.Path, text)
		}
	}
}

func TestTheThreeWaysOnCountInTheMonth(t *testing.T) {
	w := newStrictWorld(t, counterClerk)
	w.see(w.post("/loket", "name", "Darmi", "age", "tua"), `value="Darmi"`, "#f-need", "#f-age")
	w.see(w.post("/loket", "need", "jam buka", "state", "informed"), "A 01 selesai")
	w.see(w.post("/loket", "need", "tongkat", "state", "served"), "A 02 selesai")
	a := w.post("/loket", "need", "kursus", "desk", "C", "state", "called")
	w.see(a, "Balai Latihan Kerja")
	w.see(w.post(a.Request.URL.Path, "state", "referred"), "#f-to")
	w.see(w.post(a.Request.URL.Path, "state", "referred", "to", "Balai Latihan Kerja"), "Dirujuk ke: Balai Latihan Kerja")
	w.seeNone(w.get("/loket/nomor?keadaan=served"), "jam buka", "kursus")
	month, err := w.reports.Get(t.Context(), head, "2026-11", false)
	w.ok(err)
	for _, code := range []string{"counter.informed", "counter.served", "counter.referred", "asked.pemberdayaan", "referred.pemberdayaan"} {
		if f := month.Figure(code); f.Value != 1 {
			t.Errorf("the report has %+v", f)
		}
	}
}

func TestFiveRatingsReplaceTheTypedSatisfaction(t *testing.T) {
	w := newStrictWorld(t, counterClerk)
	_, err := w.reports.Enter(t.Context(), head, 0, report.Entries{Month: "2026-11", Values: map[string]string{"satisfaction": "90"}})
	w.ok(err)
	expect := func(value float64, typed bool) {
		t.Helper()
		month, err := w.reports.Get(t.Context(), head, "2026-11", false)
		w.ok(err)
		if f := month.Figure("satisfaction"); !f.Known || f.Value != value || f.ByHand != typed || f.List {
			t.Errorf("the report has %+v, want %v", f, value)
		}
	}
	newVisit := func() string { return w.post("/loket", "need", "tongkat", "state", "called").Request.URL.Path }
	for state, rating := range map[string]string{"left": "4", "served": "5", "informed": "puas"} {
		w.see(w.post(newVisit(), "state", state, "rating", rating), "#f-rating")
	}
	for _, rating := range []string{"4", "", "4", "3", "1", "3"} {
		expect(90, true)
		w.post(newVisit(), "state", "served", "rating", rating)
	}
	expect(75, false)
}

func TestTheFullFormBeginsWithWhatTheCounterHeard(t *testing.T) {
	w := newStrictWorld(t, counterClerk)
	w.post("/draf", "_draf", "daftar", "_kasus", "", "nik", "3372") // of somebody else
	said := []string{"name", "Darmi", "age", "74", "need", "tongkat", "broughtBy", "Joko", "alert", "kejang", "urgency", "3d", "desk", "A"}
	w.post("/loket", append(said, "state", "called")...)
	for _, a := range []answer{w.get("/kasus/baru?tiket=" + firstTicket), w.post("/loket", append(said, "lengkap", "1")...)} {
		w.see(a, `"Darmi"`, `"74"`, "tongkat", `"Joko"`, `"kejang"`, `value="3d" checked`, `"Rehabilitasi sosial"`, `name="nik"`)
		w.seeNone(a, `"3372"`)
	}
	w.see(w.post("/kasus/baru?tiket="+firstTicket, "name", "Sudarmi", "urgency", "3d", "basis", "consent"), "SRK-2026-00001")
	a := w.get("/loket/nomor/" + firstTicket)
	w.see(a, "Didaftarkan")
	w.seeNone(a, "Darmi", "tongkat")
	w.see(w.post("/loket", "name", "Sudarmi", "cari", "1"), "SRK-2026-00001", `name="case"`)
}

func TestBothShortFormsTakeASecretAndAnAlert(t *testing.T) {
	for _, path := range []string{"/loket", "/kasus/baru"} {
		w := newStrictWorld(t, counterClerk)
		w.see(w.get(path), `name="secrecy"`, `name="alert"`)
		a := w.post(path, "name", "Wulan", "need", "obat", "urgency", "normal", "basis", "consent", "secrecy", "HIV", "alert", "alergi sulfa")
		w.seeNone(a, "Wulan", "sulfa")
		if !w.shelf.Holds(table.Cases, `"secrecy":["HIV"]`) || !w.shelf.Holds(table.Cases, `"alert":"alergi sulfa"`) {
			t.Errorf("%s opened no secret case with the alert", path)
		}
	}
}

func TestSettledWithInformationLeavesNoOpenCase(t *testing.T) {
	for urgency, state := range map[string]string{"normal": "closed", "24h": "open"} {
		w := newStrictWorld(t, counterClerk)
		w.post("/kasus/baru", "name", "Yusuf", "urgency", urgency, "basis", "consent", "f1.putusan.putusan", "informasi")
		if !w.shelf.Holds(table.Cases, `"state":"`+state+`"`) {
			t.Errorf("with urgency %s the case is not %s", urgency, state)
		}
	}
}

func TestAnAppointmentFitsIntoTheQueue(t *testing.T) {
	var requests *request.Service
	w := newStrictWorld(t, counterClerk, func(c *web.Config) { requests = c.Requests })
	_, err := requests.TakeDown(t.Context(), counterClerk, request.Submission{Name: "Karto", Need: "alat bantu dengar"})
	w.ok(err)
	list, err := requests.List(t.Context(), counterClerk, request.Query{})
	w.ok(err)
	asked, hour := list.Items[0], request.Appointment{Day: "2026-11-22", Time: "12:10"}
	_, err = requests.Reply(t.Context(), counterClerk, asked.ID, asked.Version, request.WriteBack{Appointment: hour})
	w.ok(err)
	w.post("/loket", "need", "kursus")
	w.see(w.get("/loket"), asked.Number, "12.10")
	w.see(w.post("/loket/janji", "request", string(asked.ID)), "A 02", "Karto", "alat bantu dengar", "1 orang lagi")
	w.seeNone(w.get("/loket"), asked.Number)
	w.see(w.post("/loket/janji", "request", string(asked.ID)), "sudah mendapat nomor")

	w.now = w.now.Add(10 * time.Minute)
	w.see(w.post(w.post("/loket/panggil", "desk", "A").Request.URL.Path, "state", "served"), "A 02 selesai")
	asked, err = requests.Get(t.Context(), counterClerk, asked.ID)
	w.ok(err)
	month, err := w.reports.Get(t.Context(), head, "2026-11", false)
	w.ok(err)
	if n := month.Figure("asked.rehabilitasi").Value; asked.Outcome != request.Served || n != 2 || w.shelf.Holds(table.Visitors, "Karto") {
		t.Errorf("the request ended as %q, %v people asked, or the counter keeps a copy", asked.Outcome, n)
	}
}

type watchedSessions struct {
	web.Sessions
	used *atomic.Int64
}

func (s watchedSessions) Session(ctx context.Context, cookie string) (casework.Actor, access.Session, error) {
	s.used.Add(1)
	return s.Sessions.Session(ctx, cookie)
}

func TestTheScreenShowsNoNameAndKeepsNoSession(t *testing.T) {
	var used atomic.Int64
	w := newStrictWorld(t, counterClerk, func(c *web.Config) { c.Sessions = watchedSessions{c.Sessions, &used} })
	w.post("/loket", "name", "Darmi", "need", "tongkat")
	w.post("/loket/panggil", "desk", "A")
	used.Store(0)
	screen := w.get("/layar")
	w.see(screen, "A 01", "Loket 1", "nomor a satu silakan loket satu")
	w.seeNone(screen, "Darmi", "tongkat", "Rehabilitasi", "<a ", "<form")
	w.see(w.get("/layar/berikut?sesudah=0"), "renew")
	if w.get("/layar/suara/satu").StatusCode != http.StatusOK || w.get("/layar/suara/NOTICE").StatusCode != http.StatusNotFound {
		t.Error("a sound is missing, or something else is served")
	}
	if used.Load() > 0 {
		t.Error("the screen prolongs the session of its browser")
	}
	w.see(w.post("/layar"), "A 01")
	if len(w.door.sessions) > 0 {
		t.Error("the session outlives turning the computer into a screen")
	}
}

func TestADeskIsAddedOnItsPage(t *testing.T) {
	w := newStrictWorld(t, supervisor)
	desk := []string{"_versi", "1", "name", "Konseling", "waitMinutes", "10", "serveMinutes", "45", "targets", "LBH\r\n\r\nUPTD PPA", "place"}
	w.see(w.post("/loket/meja/F", append(desk, "Ruang Melati")...), "tidak dapat diucapkan", `"Konseling"`)
	w.see(w.post("/loket/meja/F", append(desk, "ruang 2b")...), "Ruang 2B", "/loket/meja/G")
	w.see(w.post("/loket/meja/F", append(desk, "Ruang 3")...), "baru saja mengubah", `"Ruang 3"`)
	w.get("/loket?meja=F")
	w.see(w.get("/loket"), "Ruang 2B, sekarang")
	w.post("/mitra/baru", "name", "LKS Harapan", "kind", "lks", "bidang", "rehabilitasi")
	w.post("/mitra/baru", "name", "PT Karya", "kind", "perusahaan", "bidang", "pemberdayaan")
	ticket := w.post("/loket", "need", "konseling", "desk", "F")
	w.see(ticket, "F 01", "UPTD PPA", "LKS Harapan")
	w.seeNone(ticket, "PT Karya")
	w.post("/mitra/baru", "name", "LKS Tanpa Bidang", "kind", "lks")
	w.see(w.post("/loket", "need", "kursus", "desk", "C"), "PT Karya", "LKS Tanpa Bidang")
}

func TestTheModeDecidesTheSteps(t *testing.T) {
	for mode, want := range map[casework.Mode]struct{ shown, hidden string }{
		casework.SRP: {`Informasi dan rujukan|Rujuk, atau selesaikan|/rencana"`, `/formulir/F2|Kesepakatan</b>`},
		casework.SEP: {`Bantuan darurat|/formulir/F2|/layanan"`, `Kesepakatan</b>`},
		casework.OSS: {`/formulir/F2|/rencana"|Kesepakatan</b>`, "Langkah layanan"},
	} {
		w := newStrictWorld(t, ani)
		profile, err := w.directory.Profile(t.Context(), head)
		w.ok(err)
		profile.Mode = mode
		_, err = w.directory.SetProfile(t.Context(), head, profile.Version, profile)
		w.ok(err)
		c := w.open(casework.NotUrgent, named("Paimin"))
		if c.Mode != mode || w.get("/loket").has("Dilayani di sini") == (mode == casework.SRP) {
			t.Errorf("%s: a new case has the mode %q, or the counter offers the wrong ways on", mode, c.Mode)
		}
		page := "/kasus/" + string(c.ID)
		w.see(w.get(page), strings.Split(want.shown, "|")...)
		w.seeNone(w.get(page), strings.Split(want.hidden, "|")...)

		w.advance(c, casework.Agreement)
		w.see(w.get(page), "Kesepakatan</b>") // work that has begun is never hidden

		c.Mode, c.From = casework.SRP, "MGL" // the sender's mode does not count here
		w.put(table.Cases, string(c.ID), string(c.ID), c)
		w.see(w.get(page), strings.Split(want.shown, "|")[0])
	}
}

func TestABalaiDeclaresItsModeAndSeesThatOfOthers(t *testing.T) {
	w := newStrictWorld(t, head)
	w.post("/direktori/balai", "_versi", "0", "name", "Sentra Uji", "mode", "SEP")
	w.see(w.get("/layanan"), "lalu dirujuk (SEP)")
	heard := directory.Entry{Owner: "MGL", Version: 1, Body: []byte(`{"code":"MGL","name":"Antasena","mode":"SRP","version":1}`)}
	w.put(table.Directory, casework.NodeOwner, "MGL", heard)
	w.see(w.get("/direktori"), "SRP")
}

func TestTheCounterTakesARoughAge(t *testing.T) {
	w := newStrictWorld(t, counterClerk)
	for _, age := range []string{"tua", "6 bulan", "60-70"} { // the form stays the one that was sent
		w.see(w.post("/loket", "age", age, "need", "tongkat", "urgency", "normal", "daftar", "1"), "misalnya 70", "Beri nomor antrean")
	}
	w.see(w.post("/loket", "age", "70an", "sex", "L", "need", "tongkat", "urgency", "normal", "daftar", "1"), "SRK-2026-00001", "69–71 tahun, laki-laki")
	w.see(w.post("/loket", "age", "sekitar 65 th", "need", "kacamata"), "65 tahun", "Didahulukan")
	list := w.get("/kasus?semua=1")
	w.see(list, "Tidak dikenal")
	w.seeNone(list, "X.")
}
