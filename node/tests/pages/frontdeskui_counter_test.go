package pages_test

import (
	"context"
	"html"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/office/frontdesk"
	"serasi/node/office/publicrequest"
	"serasi/node/office/report"
	"serasi/node/platform/access"
	"serasi/node/referrals/directory"
	"serasi/node/tests/webtest"
	"serasi/node/web"
)

const firstTicket = "2026-11-22-A001"

func TestTheThreeWaysOnCountInTheMonth(t *testing.T) {
	w := webtest.NewStrict(t, webtest.CounterClerk)
	w.See(w.Post("/loket", "name", "Darmi", "age", "tua"), `value="Darmi"`, "#f-need", "#f-age")
	w.See(w.Post("/loket", "need", "jam buka", "state", "informed"), "A 01 selesai")
	w.See(w.Post("/loket", "need", "tongkat", "state", "served"), "A 02 selesai")
	a := w.Post("/loket", "need", "kursus", "desk", "C", "state", "called")
	w.See(a, "Balai Latihan Kerja")
	w.See(w.Post(a.Request.URL.Path, "state", "referred"), "#f-to")
	w.See(w.Post(a.Request.URL.Path, "state", "referred", "to", "Balai Latihan Kerja"), "Dirujuk ke: Balai Latihan Kerja")
	w.SeeNone(w.Get("/loket/nomor?keadaan=served"), "jam buka", "kursus")
	month, err := w.Reports.Get(t.Context(), webtest.Head, "2026-11", false)
	w.OK(err)
	for _, code := range []string{"counter.informed", "counter.served", "counter.referred", "asked.pemberdayaan", "referred.pemberdayaan"} {
		if f := month.Figure(code); f.Value != 1 {
			t.Errorf("the report has %+v", f)
		}
	}
}

func TestTheVisitsOfTheReportOpenTheirList(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Supervisor)
	for _, end := range []string{"informed", "served", "served"} {
		w.Post("/loket", "need", "tongkat", "state", end)
	}
	month := w.Get("/laporan/2026-11?semua=1")
	for filter, want := range map[string]int{"": 3, "&keadaan=informed": 1, "&keadaan=served": 2} {
		path := "/loket/nomor?bulan=2026-11" + filter
		if !strings.Contains(month.HTML, `href="`+html.EscapeString(path)+`"`) {
			t.Errorf("the report does not link to %s", path)
		}
		if got := strings.Count(w.Get(path).HTML, `href="/loket/nomor/2026-11-`); got != want {
			t.Errorf("%s lists %d visits, want %d", path, got, want)
		}
	}
	if strings.Contains(w.Get("/loket/nomor?bulan=2026-10").HTML, firstTicket) {
		t.Error("October lists a visit of November")
	}
	if strings.Contains(w.Get("/laporan/2026-Q4?semua=1").HTML, "/loket/nomor?") {
		t.Error("a quarter links to the visits of a month")
	}
	for month, want := range map[string]bool{"2026-10": true, "2026-09": false} {
		if _, got := frontdesk.QueryBehind("counter", month, "2026-11-22"); got != want {
			t.Errorf("the visits of %s are kept: %t", month, got)
		}
	}
}

func TestFiveRatingsReplaceTheTypedSatisfaction(t *testing.T) {
	w := webtest.NewStrict(t, webtest.CounterClerk)
	_, err := w.Reports.Enter(t.Context(), webtest.Head, 0, report.Entries{Month: "2026-11", Values: map[string]string{"satisfaction": "90"}})
	w.OK(err)
	expect := func(value float64, typed bool) {
		t.Helper()
		month, err := w.Reports.Get(t.Context(), webtest.Head, "2026-11", false)
		w.OK(err)
		if f := month.Figure("satisfaction"); !f.Known || f.Value != value || f.ByHand != typed || f.List {
			t.Errorf("the report has %+v, want %v", f, value)
		}
	}
	newVisit := func() string { return w.Post("/loket", "need", "tongkat", "state", "called").Request.URL.Path }
	for state, rating := range map[string]string{"left": "4", "served": "5", "informed": "puas"} {
		w.See(w.Post(newVisit(), "state", state, "rating", rating), "#f-rating")
	}
	for _, rating := range []string{"4", "", "4", "3", "1", "3"} {
		expect(90, true)
		w.Post(newVisit(), "state", "served", "rating", rating)
	}
	expect(75, false)
}

func TestTheFullFormBeginsWithWhatTheCounterHeard(t *testing.T) {
	w := webtest.NewStrict(t, webtest.CounterClerk)
	w.Post("/draf", "_draf", "daftar", "_kasus", "", "nik", "3372") // of somebody else
	said := []string{"name", "Darmi", "age", "74", "need", "tongkat", "broughtBy", "Joko", "alert", "kejang", "urgency", "3d", "desk", "A"}
	w.Post("/loket", append(said, "state", "called")...)
	for _, a := range []webtest.Answer{w.Get("/kasus/baru?tiket=" + firstTicket), w.Post("/loket", append(said, "lengkap", "1")...)} {
		w.See(a, `"Darmi"`, `"74"`, "tongkat", `"Joko"`, `"kejang"`, `value="3d" checked`, `"Rehabilitasi sosial"`, `name="nik"`)
		w.SeeNone(a, `"3372"`)
	}
	w.See(w.Post("/kasus/baru?tiket="+firstTicket, "name", "Sudarmi", "urgency", "3d", "basis", "consent"), "SRK-2026-00001")
	a := w.Get("/loket/nomor/" + firstTicket)
	w.See(a, "Didaftarkan")
	w.SeeNone(a, "Darmi", "tongkat")
	w.See(w.Post("/loket", "name", "Sudarmi", "cari", "1"), "SRK-2026-00001", `name="case"`)
}

func TestBothShortFormsTakeASecretAndAnAlert(t *testing.T) {
	for _, path := range []string{"/loket", "/kasus/baru"} {
		w := webtest.NewStrict(t, webtest.CounterClerk)
		w.See(w.Get(path), `name="secrecy"`, `name="alert"`)
		a := w.Post(path, "name", "Wulan", "need", "obat", "urgency", "normal", "basis", "consent", "secrecy", "HIV", "alert", "alergi sulfa")
		w.SeeNone(a, "Wulan", "sulfa")
		if !w.Store.Holds(table.Cases, `"secrecy":["HIV"]`) || !w.Store.Holds(table.Cases, `"alert":"alergi sulfa"`) {
			t.Errorf("%s opened no secret case with the alert", path)
		}
	}
}

func TestSettledWithInformationLeavesNoOpenCase(t *testing.T) {
	for urgency, state := range map[string]string{"normal": "closed", "24h": "open"} {
		w := webtest.NewStrict(t, webtest.CounterClerk)
		w.Post("/kasus/baru", "name", "Yusuf", "urgency", urgency, "basis", "consent", "f1.putusan.putusan", "informasi")
		if !w.Store.Holds(table.Cases, `"state":"`+state+`"`) {
			t.Errorf("with urgency %s the case is not %s", urgency, state)
		}
	}
}

func TestAnAppointmentFitsIntoTheQueue(t *testing.T) {
	var requests *publicrequest.Service
	w := webtest.NewStrict(t, webtest.CounterClerk, func(c *webtest.Config) { requests = c.Requests })
	_, err := requests.TakeDown(t.Context(), webtest.CounterClerk, publicrequest.Submission{Name: "Karto", Need: "alat bantu dengar"})
	w.OK(err)
	list, err := requests.List(t.Context(), webtest.CounterClerk, publicrequest.Query{})
	w.OK(err)
	asked, hour := list.Items[0], publicrequest.Appointment{Day: "2026-11-22", Time: "12:10"}
	_, err = requests.Reply(t.Context(), webtest.CounterClerk, asked.ID, asked.Version, publicrequest.WriteBack{Appointment: hour})
	w.OK(err)
	w.Post("/loket", "need", "kursus")
	w.See(w.Get("/loket"), asked.Number, "12.10")
	w.See(w.Post("/loket/janji", "request", string(asked.ID)), "A 02", "Karto", "alat bantu dengar", "1 orang lagi")
	w.SeeNone(w.Get("/loket"), asked.Number)
	w.See(w.Post("/loket/janji", "request", string(asked.ID)), "sudah mendapat nomor")

	w.Now = w.Now.Add(10 * time.Minute)
	w.See(w.Post(w.Post("/loket/panggil", "desk", "A").Request.URL.Path, "state", "served"), "A 02 selesai")
	asked, err = requests.Get(t.Context(), webtest.CounterClerk, asked.ID)
	w.OK(err)
	month, err := w.Reports.Get(t.Context(), webtest.Head, "2026-11", false)
	w.OK(err)
	if n := month.Figure("asked.rehabilitasi").Value; asked.Outcome != publicrequest.Served || n != 2 || w.Store.Holds(table.Visitors, "Karto") {
		t.Errorf("the request ended as %q, %v people asked, or the counter keeps a copy", asked.Outcome, n)
	}
}

type watchedSessions struct {
	web.Sessions
	used *atomic.Int64
}

func (s watchedSessions) Session(ctx context.Context, cookie string) (domain.Actor, access.Session, error) {
	s.used.Add(1)
	return s.Sessions.Session(ctx, cookie)
}

func TestTheScreenShowsNoNameAndKeepsNoSession(t *testing.T) {
	var used atomic.Int64
	w := webtest.NewStrict(t, webtest.CounterClerk, func(c *webtest.Config) { c.Sessions = watchedSessions{c.Sessions, &used} })
	w.Post("/loket", "name", "Darmi", "need", "tongkat")
	w.Post("/loket/panggil", "desk", "A")
	used.Store(0)
	screen := w.Get("/layar")
	w.See(screen, "A 01", "Loket 1", "nomor a satu silakan loket satu")
	w.SeeNone(screen, "Darmi", "tongkat", "Rehabilitasi", "<a ", "<form")
	w.See(w.Get("/layar/berikut?sesudah=0"), "renew")
	if w.Get("/layar/suara/satu").StatusCode != http.StatusOK || w.Get("/layar/suara/NOTICE").StatusCode != http.StatusNotFound {
		t.Error("a sound is missing, or something else is served")
	}
	if used.Load() > 0 {
		t.Error("the screen prolongs the session of its browser")
	}
	w.See(w.Post("/layar"), "A 01")
	if len(w.Sessions.Sessions) > 0 {
		t.Error("the session outlives turning the computer into a screen")
	}
}

func TestADeskIsAddedOnItsPage(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Supervisor)
	desk := []string{"_versi", "1", "name", "Konseling", "waitMinutes", "10", "serveMinutes", "45", "targets", "LBH\r\n\r\nUPTD PPA", "place"}
	w.See(w.Post("/loket/meja/F", append(desk, "Ruang Melati")...), "tidak dapat diucapkan", `"Konseling"`)
	w.See(w.Post("/loket/meja/F", append(desk, "ruang 2b")...), "Ruang 2B", "/loket/meja/G")
	w.See(w.Post("/loket/meja/F", append(desk, "Ruang 3")...), "baru saja mengubah", `"Ruang 3"`)
	w.Get("/loket?meja=F")
	w.See(w.Get("/loket"), "Ruang 2B, sekarang")
	w.Post("/mitra/baru", "name", "LKS Harapan", "kind", "lks", "bidang", "rehabilitasi")
	w.Post("/mitra/baru", "name", "PT Karya", "kind", "perusahaan", "bidang", "pemberdayaan")
	ticket := w.Post("/loket", "need", "konseling", "desk", "F")
	w.See(ticket, "F 01", "UPTD PPA", "LKS Harapan")
	w.SeeNone(ticket, "PT Karya")
	w.Post("/mitra/baru", "name", "LKS Tanpa Bidang", "kind", "lks")
	w.See(w.Post("/loket", "need", "kursus", "desk", "C"), "PT Karya", "LKS Tanpa Bidang")
}

func TestTheModeDecidesTheSteps(t *testing.T) {
	for mode, want := range map[domain.Mode]struct{ shown, hidden string }{
		domain.SRP: {`Informasi dan rujukan|Rujuk, atau selesaikan|/rencana"`, `/formulir/F2|Kesepakatan</b>`},
		domain.SEP: {`Bantuan darurat|/formulir/F2|/layanan"`, `Kesepakatan</b>`},
		domain.OSS: {`/formulir/F2|/rencana"|Kesepakatan</b>`, "Langkah layanan"},
	} {
		w := webtest.NewStrict(t, webtest.Ani)
		profile, err := w.Directory.Profile(t.Context(), webtest.Head)
		w.OK(err)
		profile.Mode = mode
		_, err = w.Directory.SetProfile(t.Context(), webtest.Head, profile.Version, profile)
		w.OK(err)
		c := w.OpenCase(domain.NotUrgent, webtest.Named("Paimin"))
		if c.Mode != mode || w.Get("/loket").Has("Dilayani di sini") == (mode == domain.SRP) {
			t.Errorf("%s: a new case has the mode %q, or the counter offers the wrong ways on", mode, c.Mode)
		}
		page := "/kasus/" + string(c.ID)
		w.See(w.Get(page), strings.Split(want.shown, "|")...)
		w.SeeNone(w.Get(page), strings.Split(want.hidden, "|")...)

		w.Advance(c, domain.Agreement)
		w.See(w.Get(page), "Kesepakatan</b>") // work that has begun is never hidden

		c.Mode, c.From = domain.SRP, "MGL" // the sender's mode does not count here
		w.Put(table.Cases, string(c.ID), string(c.ID), c)
		w.See(w.Get(page), strings.Split(want.shown, "|")[0])
	}
}

func TestABalaiDeclaresItsModeAndSeesThatOfOthers(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Head)
	w.Post("/direktori/balai", "_versi", "0", "name", "Sentra Uji", "mode", "SEP")
	w.See(w.Get("/layanan"), "lalu dirujuk (SEP)")
	heard := directory.Entry{Owner: "MGL", Version: 1, Body: []byte(`{"code":"MGL","name":"Antasena","mode":"SRP","version":1}`)}
	w.Put(table.Directory, domain.NodeOwner, "MGL", heard)
	w.See(w.Get("/direktori"), "SRP")
}

func TestTheCounterTakesARoughAge(t *testing.T) {
	w := webtest.NewStrict(t, webtest.CounterClerk)
	for _, age := range []string{"tua", "31-02-90"} { // the form stays the one that was sent
		w.See(w.Post("/loket", "age", age, "need", "tongkat", "urgency", "normal", "daftar", "1"), "misalnya 70", "Beri nomor antrean")
	}
	w.See(w.Post("/loket", "age", "70an", "sex", "L", "need", "tongkat", "urgency", "normal", "daftar", "1"), "SRK-2026-00001", "69–71 tahun, laki-laki")
	w.See(w.Post("/loket", "age", "sekitar 65 th", "need", "kacamata"), "65 tahun", "Didahulukan")
	w.See(w.Post("/loket", "age", "9-11", "need", "buku"), "10 tahun")
	w.See(w.Post("/loket", "age", "17-12-90", "need", "surat"), "35 tahun")
	list := w.Get("/kasus?semua=1")
	w.See(list, "Tidak dikenal")
	w.SeeNone(list, "X.")
}
