package web_test

import (
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/district"
	"serasi/node/partner"
	"serasi/node/report"
	"serasi/node/request"
	"serasi/node/web"
)

var rowTitle = regexp.MustCompile(`<h3>\s*(?:<a [^>]*>)?\s*([^<]+)`)

// rows are the titles of the lines of a page, from the top.
func (a answer) rows() (titles []string) {
	for _, m := range rowTitle.FindAllStringSubmatch(a.body, -1) {
		titles = append(titles, strings.TrimSpace(m[1]))
	}
	return titles
}

// newFullInbox has a request, three referrals of which one is secret, and a complaint.
func newFullInbox(t *testing.T) (w *world, register *district.Register) {
	var asks *request.Service
	w = newStrictWorld(t, head, func(c *web.Config) { asks, register = c.Requests, c.District })
	_, err := w.partners.Add(t.Context(), head, partner.Details{Name: "Puskesos Contoh", Kind: "puskesos"})
	w.ok(err)
	for _, text := range []district.ReferralText{
		{Number: "7/PKS", Name: "Kasmuri", Need: "kursi roda"},
		{Number: "8/PKS", Name: "Ngatiyem", Need: "dua hari tidak makan", Urgency: casework.Within24h},
		{Number: "9/PKS", Name: "Yuni", Need: "obat ARV", Urgency: casework.Within3d, Secrecy: []casework.Secrecy{casework.SecretHIV}},
	} {
		_, err := register.Enter(t.Context(), head, district.PaperReferral{Partner: "M00001", ReferralText: text})
		w.ok(err)
	}
	_, err = asks.TakeDown(t.Context(), head, request.Submission{Name: "Suparno", Need: "ingin ikut kursus"})
	w.ok(err)
	_, err = w.reports.Complain(t.Context(), head, report.NewComplaint{At: noon, Way: "surat", Topic: "petugas", Words: "dibentak"})
	w.ok(err)
	return w, register
}

func TestEachRoleSeesAndCountsItsOwnInbox(t *testing.T) {
	w, _ := newFullInbox(t)
	staff := []string{"Ngatiyem", "Suparno", "Kasmuri"}
	for role, want := range map[casework.Role][]string{
		casework.Head:       {"Ngatiyem", "Rahasia: perlu izin", "Suparno", "Kasmuri", "Pengaduan tentang petugas"},
		casework.Supervisor: append(slices.Clone(staff), "Pengaduan tentang petugas"),
		casework.Worker:     staff,
		casework.FrontDesk:  staff,
		casework.Auditor:    {"Pengaduan tentang petugas"},
		access.Nurse:        nil,
	} {
		who := actor(0xb1, "Orang", role)
		w.become(who)
		a := w.get("/kotak")
		if got := a.rows(); !slices.Equal(got, want) || (want == nil) != (a.StatusCode == http.StatusForbidden) {
			t.Errorf("%s sees %q (%d), want %q", role, got, a.StatusCode, want)
		}
		if n, err := w.waits.Inbox(t.Context(), who); n != len(want) {
			t.Errorf("the menu of %s counts %d, the list %d: %v", role, n, len(want), err)
		}
		for _, page := range []answer{a, w.post("/kotak", "nomor", "9/PKS"), w.get("/kotak?lihat=all")} {
			if page.has("Yuni") || page.has("ARV") || page.has("dibentak") {
				t.Errorf("%s reads too much:\n%s", role, between(page.body, "<main", "</main>"))
			}
		}
	}
}

func TestTheInboxIsSearchedAndWhatWasAnsweredLeavesIt(t *testing.T) {
	w, _ := newFullInbox(t)
	w.see(w.get("/kotak"), "5 menunggu jawaban, 1 darurat", "Mitra <b>3</b>", "dua hari tidak makan", `href="/kiriman/baru"`)
	for text, want := range map[string]string{"kasm": "Kasmuri", "8/pks": "Ngatiyem", "suparno": "Suparno", "2026-": "Pengaduan tentang petugas"} {
		if got := w.post("/kotak", "nomor", text).rows(); !slices.Equal(got, []string{want}) {
			t.Errorf("%q finds %q", text, got)
		}
	}
	w.see(w.post("/kotak", "nomor", "Zainal"), "Tidak ada yang cocok")
	w.see(w.get("/kotak?lihat=ended"), "Tidak ada apa-apa")
	complaint := regexp.MustCompile(`/pengaduan/\d[\d-]+`).FindString(w.get("/kotak").body)
	w.see(w.post(complaint, "_versi", "1", "answer", "Kami minta maaf"), "4 menunggu jawaban")
	w.see(w.get("/kotak?lihat=ended"), complaint)
	if a := w.get("/kotak?pintu=atap"); a.StatusCode != http.StatusUnprocessableEntity {
		t.Errorf("a door that is none: %d", a.StatusCode)
	}
}

func TestALongInboxHasPages(t *testing.T) {
	w, register := newFullInbox(t)
	for i := range 25 {
		text := district.ReferralText{Number: fmt.Sprint(i), Name: fmt.Sprint("Orang ", i), Need: "tongkat"}
		_, err := register.Enter(t.Context(), head, district.PaperReferral{Partner: "M00001", ReferralText: text})
		w.ok(err)
	}
	first := w.get("/kotak")
	all := append(first.rows(), w.next(first).rows()...)
	if len(first.rows()) != 25 || all[0] != "Ngatiyem" || len(slices.Compact(slices.Sorted(slices.Values(all)))) != 30 {
		t.Errorf("two pages hold %q", all)
	}
	first = w.post("/kotak", "nomor", "puskesos")
	cursor := regexp.MustCompile(`name="dari" value="([^"]+)"`).FindStringSubmatch(first.body)
	if cursor == nil || strings.Contains(first.body, "nomor=") {
		t.Fatalf("a long search does not go on by a form:\n%s", between(first.body, "<main", "</main>"))
	}
	last := w.post("/kotak", "nomor", "puskesos", "dari", cursor[1])
	if all = append(first.rows(), last.rows()...); len(slices.Compact(slices.Sorted(slices.Values(all)))) != 27 || last.has(`name="dari"`) {
		t.Errorf("the search finds %q", all)
	}
}

func TestFormerListsLeadToTheirChips(t *testing.T) {
	w, _ := newFullInbox(t)
	for old, place := range map[string]string{
		"/permintaan":                    "/kotak?pintu=home",
		"/permintaan?lihat=appointments": "/kotak?keadaan=appointments&pintu=home",
		"/kiriman?saring=declined":       "/kotak?keadaan=declined&pintu=partner",
		"/kiriman?mitra=M00001":          "/kotak?lihat=all&mitra=M00001&pintu=partner",
		"/pengaduan?keadaan=semua":       "/kotak?lihat=all&pintu=complaint",
		"/rujukan?tenggat=3":             "/kotak?pintu=balai&tenggat=3",
		"/rujukan?bagian=selesai":        "/direktori/keluar?lihat=ended&pintu=balai",
		"/rujukan/luar?keadaan=overdue":  "/direktori/keluar?keadaan=overdue&pintu=partner",
	} {
		if a := w.get(old); a.Request.URL.RequestURI() != place || a.StatusCode != http.StatusOK {
			t.Errorf("%s leads to %s (%d), want %s", old, a.Request.URL.RequestURI(), a.StatusCode, place)
		}
	}
	w.see(w.get("/kiriman?nomor=7/PKS"), "Kasmuri")
}
