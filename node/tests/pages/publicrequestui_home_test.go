package pages_test

import (
	"bytes"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/tests/webtest"
)

// newFamily returns the pages of staff, and a browser at the public port of the same balai.
func newFamily(t *testing.T, log *slog.Logger) (staff, family *webtest.World) {
	var cfg webtest.Config
	staff = webtest.NewStrict(t, webtest.Ani, func(c *webtest.Config) { cfg = *c })
	cfg.Log = log
	site, err := cfg.Site()
	staff.OK(err)
	family = &webtest.World{Services: staff.Services, Server: httptest.NewServer(site.PublicHandler())}
	t.Cleanup(family.Server.Close)
	family.NewBrowser()
	return staff, family
}

var shownCode = regexp.MustCompile(`name="code" value="([0-9A-Z ]{19})"`)

func TestACodeStandsInNoAddressAndNoLog(t *testing.T) {
	for _, cookies := range []bool{true, false} {
		var log bytes.Buffer
		_, family := newFamily(t, slog.New(slog.NewTextHandler(&log, &slog.HandlerOptions{Level: slog.LevelDebug})))
		if !cookies {
			family.Client.Jar = nil
		}
		family.Get("/minta")
		code := shownCode.FindStringSubmatch(family.Post("/minta", "need", "kursi roda").HTML)[1]
		family.See(family.Post("/status", "code", code, "buat", "tambah", "text", "segera"), "1 tambahan")
		a := family.Post("/status", "code", code, "buat", "janji", "appointment", "2026-11-23 09:00")
		family.See(a, "Kami menunggu Anda Senin")
		family.See(family.Post("/status", "code", code, "buat", "tarik"), "sudah menariknya")
		family.Post("/keluar")
		if family.Get("/status").Has(code) {
			t.Error("the quick exit kept the code")
		}
		family.Server.Close()
		links := regexp.MustCompile(`(href|action)="[^"]*`).FindAllString(a.HTML, -1)
		anySpelling := regexp.MustCompile(strings.ReplaceAll(code, " ", ".{0,3}"))
		if anySpelling.MatchString(log.String() + a.Request.URL.String() + strings.Join(links, "")) {
			t.Error("the code stands in the log or in an address")
		}
	}
}

func TestALateFormLeavesNoCodeInTheHistory(t *testing.T) {
	_, family := newFamily(t, nil)
	family.Get("/minta")
	a := family.Post("/minta", "need", "kursi roda")
	code := shownCode.FindStringSubmatch(a.HTML)[1]
	for _, c := range family.Client.Jar.Cookies(a.Request.URL) {
		if c.Value == strings.ReplaceAll(code, " ", "") { // it expires
			family.Client.Jar.SetCookies(a.Request.URL, []*http.Cookie{{Name: c.Name, Path: "/", MaxAge: -1}})
		}
	}
	a = family.Post("/status", "code", code, "buat", "tambah", "text", "segera")
	if family.See(a, "1 tambahan"); a.Request.Method != http.MethodGet {
		t.Error("the form with the code stays in the history")
	}
}

func TestStaffAnswerRequestsOnTheirPages(t *testing.T) {
	staff, family := newFamily(t, nil)
	family.Get("/minta")
	code := shownCode.FindStringSubmatch(family.Post("/minta", "need", "kursi roda").HTML)[1]
	at := regexp.MustCompile(`/permintaan/[0-9a-f]{32}`).FindString(staff.Post("/kotak?pintu=home", "nomor", code).HTML)
	staff.See(staff.Post(at, "_versi", "1", "buat", "kasus", "name", "Wagiman"), `id="f-urgency-err"`, `value="Wagiman"`)
	staff.See(staff.Post(at, "_versi", "0", "buat", "balas", "text", "bawa KTP"), "baru saja berubah", "bawa KTP")
	staff.Post(at, "_versi", "1", "buat", "balas", "text", "bawa KTP", "appointment.time", "9.30",
		"appointment.day.d", "24", "appointment.day.m", "11", "appointment.day.y", "2026")
	family.See(family.Get("/status"), "pukul 09.30", "bawa KTP", "Ya, saya datang")
	staff.Post("/permintaan/sampah", "shown", strings.TrimPrefix(at, "/permintaan/")+" 2")
	staff.See(staff.Get("/kotak?pintu=home&keadaan=answered"), "Spam")
	staff.Post(at, "_versi", "3", "buat", "tutup", "outcome", "referred", "agreedBy", "person", "agreedHow", "spoken")
	family.See(family.Get("/status"), "Sudah dirujuk")

	c := staff.OpenCase("normal", webtest.Named("Paimin"))
	staff.Post(at, "_versi", "4", "buat", "tutup", "outcome", "closed", "known", c.Number)
	staff.See(staff.Get(at), "Lihat kasusnya")
	ofCase := "/kasus/" + string(c.ID)
	staff.Post(ofCase+"/orang", "buat", "tambah", "name", "Sri", "phone", "0800 1")
	circle, err := staff.Cases.Circle(t.Context(), webtest.Ani, c.ID, domain.Indonesian)
	staff.OK(err)
	sri := string(circle.People[len(circle.People)-1].ID)
	staff.Post(ofCase+"/orang", "buat", "tanya", "orang", sri, "answer", "health", "givenBy", "person", "how", "spoken")
	staff.See(staff.Post(ofCase+"/kode", "orang", sri), "Simpan kode ini")
	if a := staff.Post("/permintaan/pengaturan", "port", "on"); a.StatusCode != http.StatusForbidden {
		t.Errorf("a caseworker at the switch: %d", a.StatusCode)
	}
	staff.Become(webtest.Head)
	staff.See(staff.Post("/permintaan/pengaturan", "port", "on"), "Tutup untuk umum")
	staff.See(staff.Post("/permintaan/pengaturan", "times", "13.00, 8.00", "places", "3"), "08:00 13:00")
}

func TestAnybodyAsksOrComplains(t *testing.T) {
	staff, family := newFamily(t, nil)
	opened := func(a webtest.Answer) webtest.Answer {
		list := staff.Post("/kotak?pintu=home", "nomor", shownCode.FindStringSubmatch(a.HTML)[1])
		return staff.Get(regexp.MustCompile(`/permintaan/[0-9a-f]{32}`).FindString(list.HTML))
	}
	for relation, words := range map[string]string{"self": "diri sendiri", "neighbour": "tetangga", "volunteer": "relawan desa"} {
		staff.See(opened(family.Post("/minta", "need", "tongkat", "asker", "Marni", "relation", relation)), "Marni · "+words)
	}
	complaint := family.Post("/adu", "topic", "petugas", "need", "dibentak")
	if staff.Get("/kotak").Has("dibentak") {
		t.Error("a caseworker reads a complaint")
	}
	staff.Become(webtest.Head)
	staff.Post(opened(complaint).Request.URL.Path, "_versi", "1", "outcome", "served", "answer", "Kami minta maaf")
	family.See(family.Get("/status"), "Pengaduan Anda sudah dijawab", "Kami minta maaf")
}

func TestARequestWithoutContactAsksOnceAndPromisesNoCall(t *testing.T) {
	staff, family := newFamily(t, nil)
	send := func(page webtest.Answer, reach string) webtest.Answer {
		state := regexp.MustCompile(`name="kontak" value="(\w+)"`).FindStringSubmatch(page.HTML)[1]
		return family.Post("/minta", "kontak", state, "need", "kursi roda", "reach", reach)
	}
	const noCall, call = "Kami tidak dapat menelepon Anda karena", "Belum dihubungi setelah"
	asked := send(family.Get("/minta"), " ")
	family.See(asked, "Permohonan Anda belum terkirim", "kursi roda")
	family.SeeNone(asked, "hari kerja")
	staff.SeeNone(staff.Get("/kotak"), "kursi roda")

	sent := send(asked, "")
	family.See(sent, "sudah kami terima", noCall)
	family.SeeNone(sent, call)
	staff.See(staff.Get("/kotak"), "kursi roda")
	code := shownCode.FindStringSubmatch(sent.HTML)[1]
	family.SeeNone(family.Post("/status", "code", code, "buat", "tambah", "text", "0800 0000 0199"), noCall, call)

	family.See(send(family.Get("/minta"), "0800 0000 0199"), call)
}
