package web_test

import (
	"bytes"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"

	"serasi/node/web"
)

// newFamily returns the pages of staff, and a browser at the public port of the same balai.
func newFamily(t *testing.T, log *slog.Logger) (staff, family *world) {
	var cfg web.Config
	staff = newStrictWorld(t, ani, func(c *web.Config) { cfg = *c })
	cfg.Log = log
	site, err := web.New(cfg)
	staff.ok(err)
	family = &world{rooms: staff.rooms, srv: httptest.NewServer(site.PublicHandler())}
	t.Cleanup(family.srv.Close)
	family.newBrowser()
	return staff, family
}

var shownCode = regexp.MustCompile(`name="code" value="([0-9A-Z ]{19})"`)

func TestACodeStandsInNoAddressAndNoLog(t *testing.T) {
	for _, cookies := range []bool{true, false} {
		var log bytes.Buffer
		_, family := newFamily(t, slog.New(slog.NewTextHandler(&log, &slog.HandlerOptions{Level: slog.LevelDebug})))
		if !cookies {
			family.http.Jar = nil
		}
		family.get("/minta")
		code := shownCode.FindStringSubmatch(family.post("/minta", "need", "kursi roda").body)[1]
		family.see(family.post("/status", "code", code, "buat", "tambah", "text", "segera"), "1 tambahan")
		a := family.post("/status", "code", code, "buat", "janji", "appointment", "2026-11-23 09:00")
		family.see(a, "Kami menunggu Anda Senin")
		family.see(family.post("/status", "code", code, "buat", "tarik"), "sudah menariknya")
		family.post("/keluar")
		if family.get("/status").has(code) {
			t.Error("the quick exit kept the code")
		}
		family.srv.Close()
		links := regexp.MustCompile(`(href|action)="[^"]*`).FindAllString(a.body, -1)
		anySpelling := regexp.MustCompile(strings.ReplaceAll(code, " ", ".{0,3}"))
		if anySpelling.MatchString(log.String() + a.Request.URL.String() + strings.Join(links, "")) {
			t.Error("the code stands in the log or in an address")
		}
	}
}

func TestALateFormLeavesNoCodeInTheHistory(t *testing.T) {
	_, family := newFamily(t, nil)
	family.get("/minta")
	a := family.post("/minta", "need", "kursi roda")
	code := shownCode.FindStringSubmatch(a.body)[1]
	for _, c := range family.http.Jar.Cookies(a.Request.URL) {
		if c.Value == strings.ReplaceAll(code, " ", "") { // it expires
			family.http.Jar.SetCookies(a.Request.URL, []*http.Cookie{{Name: c.Name, Path: "/", MaxAge: -1}})
		}
	}
	a = family.post("/status", "code", code, "buat", "tambah", "text", "segera")
	if family.see(a, "1 tambahan"); a.Request.Method != http.MethodGet {
		t.Error("the form with the code stays in the history")
	}
}

func TestStaffAnswerRequestsOnTheirPages(t *testing.T) {
	staff, family := newFamily(t, nil)
	family.get("/minta")
	code := shownCode.FindStringSubmatch(family.post("/minta", "need", "kursi roda").body)[1]
	at := regexp.MustCompile(`/permintaan/[0-9a-f]{32}`).FindString(staff.post("/permintaan", "nomor", code).body)
	staff.see(staff.post(at, "_versi", "0", "buat", "balas", "text", "bawa KTP"), "baru saja berubah", "bawa KTP")
	staff.post(at, "_versi", "1", "buat", "balas", "text", "bawa KTP", "appointment.time", "9.30",
		"appointment.day.d", "24", "appointment.day.m", "11", "appointment.day.y", "2026")
	family.see(family.get("/status"), "pukul 09.30", "bawa KTP", "Ya, saya datang")
	staff.post("/permintaan/sampah", "shown", strings.TrimPrefix(at, "/permintaan/")+" 2")
	staff.see(staff.get("/permintaan?lihat=answered"), "Spam")
	staff.post(at, "_versi", "3", "buat", "tutup", "outcome", "referred", "agreedBy", "person", "agreedHow", "spoken")
	family.see(family.get("/status"), "Sudah dirujuk")

	c := staff.open("normal", named("Paimin"))
	staff.post(at, "_versi", "4", "buat", "tutup", "outcome", "closed", "known", c.Number)
	staff.see(staff.get(at), "Lihat kasusnya")
	staff.see(staff.post("/kasus/"+string(c.ID)+"/kode", "holder", "adik", "givenBy", "person", "how", "spoken"), "Simpan kode ini")
	if a := staff.post("/permintaan/pengaturan", "port", "on"); a.StatusCode != http.StatusForbidden {
		t.Errorf("a caseworker at the switch: %d", a.StatusCode)
	}
	staff.become(head)
	staff.see(staff.post("/permintaan/pengaturan", "port", "on"), "Tutup untuk umum")
	staff.see(staff.post("/permintaan/pengaturan", "times", "13.00, 8.00", "places", "3"), "08:00 13:00")
}

func TestAnybodyAsksOrComplains(t *testing.T) {
	staff, family := newFamily(t, nil)
	opened := func(a answer) answer {
		list := staff.post("/permintaan", "nomor", shownCode.FindStringSubmatch(a.body)[1])
		return staff.get(regexp.MustCompile(`/permintaan/[0-9a-f]{32}`).FindString(list.body))
	}
	for relation, words := range map[string]string{"self": "orangnya sendiri", "neighbour": "tetangga", "volunteer": "relawan desa"} {
		staff.see(opened(family.post("/minta", "need", "tongkat", "asker", "Marni", "relation", relation)), "Marni · "+words)
	}
	complaint := family.post("/adu", "topic", "petugas", "need", "dibentak")
	if staff.get("/kotak").has("dibentak") {
		t.Error("a caseworker reads a complaint")
	}
	staff.become(head)
	staff.post(opened(complaint).Request.URL.Path, "_versi", "1", "outcome", "served", "answer", "Kami minta maaf")
	family.see(family.get("/status"), "Pengaduan Anda sudah dijawab", "Kami minta maaf")
}
