package pages_test

import (
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/staffing"
	"serasi/node/office/publicrequest"
	"serasi/node/office/registers"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/partnerintake"
	"serasi/node/tests/webtest"
)

// newFullInbox has a request, three referrals of which one is secret, and a complaint.
func newFullInbox(t *testing.T) (w *webtest.World, register *partnerintake.StaffService) {
	var asks *publicrequest.Service
	w = webtest.NewStrict(t, webtest.Head, func(c *webtest.Config) { asks, register = c.Requests, c.District })
	_, err := w.Partners.Add(t.Context(), webtest.Head, partner.Details{Name: "Puskesos Contoh", Kind: "puskesos"})
	w.OK(err)
	for _, text := range []partnerintake.ReferralText{
		{Number: "7/PKS", Name: "Kasmuri", Need: "kursi roda"},
		{Number: "8/PKS", Name: "Ngatiyem", Need: "dua hari tidak makan", Urgency: domain.Within24h},
		{
			Number: "9/PKS", Name: "Yuni", Need: "obat ARV", Urgency: domain.Within3d,
			Confidentiality: []domain.ConfidentialityGroup{domain.SecretHIV},
		},
	} {
		_, err := register.Enter(t.Context(), webtest.Head, partnerintake.PaperReferral{Partner: "M00001", ReferralText: text})
		w.OK(err)
	}
	_, err = asks.TakeDown(t.Context(), webtest.Head, publicrequest.Submission{Name: "Suparno", Need: "ingin ikut kursus"})
	w.OK(err)
	_, err = w.Registers.Complain(t.Context(), webtest.Head, registers.NewComplaint{
		At: webtest.Noon, Way: "surat", Topic: "petugas", Words: "dibentak",
	})
	w.OK(err)
	return w, register
}

func TestEachRoleSeesAndCountsItsOwnInbox(t *testing.T) {
	w, _ := newFullInbox(t)
	staff := []string{"Ngatiyem", "Suparno", "Kasmuri"}
	for role, want := range map[domain.Role][]string{
		domain.Head:       {"Ngatiyem", "Rahasia: perlu izin", "Suparno", "Kasmuri", "Pengaduan tentang petugas"},
		domain.Supervisor: append(slices.Clone(staff), "Pengaduan tentang petugas"),
		domain.Worker:     staff,
		domain.FrontDesk:  staff,
		domain.Auditor:    {"Pengaduan tentang petugas"},
		staffing.Nurse:    nil,
	} {
		who := webtest.Actor(0xb1, "Orang", role)
		w.Become(who)
		a := w.Get("/kotak")
		if got := a.Rows(); !slices.Equal(got, want) || (want == nil) != (a.StatusCode == http.StatusForbidden) {
			t.Errorf("%s sees %q (%d), want %q", role, got, a.StatusCode, want)
		}
		if n, err := w.TaskIndex.Inbox(t.Context(), who); n != len(want) {
			t.Errorf("the menu of %s counts %d, the list %d: %v", role, n, len(want), err)
		}
		for _, page := range []webtest.Answer{a, w.Post("/kotak", "nomor", "9/PKS"), w.Get("/kotak?lihat=all")} {
			if page.Has("Yuni") || page.Has("ARV") || page.Has("dibentak") {
				t.Errorf("%s reads too much:\n%s", role, webtest.Between(page.HTML, "<main", "</main>"))
			}
		}
	}
}

func TestTheInboxIsSearchedAndWhatWasAnsweredLeavesIt(t *testing.T) {
	w, _ := newFullInbox(t)
	w.See(w.Get("/kotak"), "5 menunggu jawaban, 1 darurat", "Mitra <b>3</b>", "dua hari tidak makan", `href="/kiriman/baru"`)
	for text, want := range map[string]string{"kasm": "Kasmuri", "8/pks": "Ngatiyem", "suparno": "Suparno", "2026-": "Pengaduan tentang petugas"} {
		if got := w.Post("/kotak", "nomor", text).Rows(); !slices.Equal(got, []string{want}) {
			t.Errorf("%q finds %q", text, got)
		}
	}
	w.See(w.Post("/kotak", "nomor", "Zainal"), "Tidak ada yang cocok")
	w.See(w.Get("/kotak?lihat=ended"), "Daftar ini kosong")
	complaint := regexp.MustCompile(`/pengaduan/\d[\d-]+`).FindString(w.Get("/kotak").HTML)
	w.See(w.Post(complaint, "_versi", "1", "answer", "Kami minta maaf"), "4 menunggu jawaban")
	w.See(w.Get("/kotak?lihat=ended"), complaint)
	if a := w.Get("/kotak?pintu=atap"); a.StatusCode != http.StatusUnprocessableEntity {
		t.Errorf("a door that is none: %d", a.StatusCode)
	}
}

func TestALongInboxHasPages(t *testing.T) {
	w, register := newFullInbox(t)
	for i := range 25 {
		text := partnerintake.ReferralText{Number: fmt.Sprint(i), Name: fmt.Sprint("Orang ", i), Need: "tongkat"}
		_, err := register.Enter(t.Context(), webtest.Head, partnerintake.PaperReferral{Partner: "M00001", ReferralText: text})
		w.OK(err)
	}
	first := w.Get("/kotak")
	all := append(first.Rows(), w.Next(first).Rows()...)
	if len(first.Rows()) != 25 || all[0] != "Ngatiyem" || len(slices.Compact(slices.Sorted(slices.Values(all)))) != 30 {
		t.Errorf("two pages hold %q", all)
	}
	first = w.Post("/kotak", "nomor", "puskesos")
	cursor := regexp.MustCompile(`name="dari" value="([^"]+)"`).FindStringSubmatch(first.HTML)
	if cursor == nil || strings.Contains(first.HTML, "nomor=") {
		t.Fatalf("a long search does not go on by a form:\n%s", webtest.Between(first.HTML, "<main", "</main>"))
	}
	last := w.Post("/kotak", "nomor", "puskesos", "dari", cursor[1])
	if all = append(first.Rows(), last.Rows()...); len(slices.Compact(slices.Sorted(slices.Values(all)))) != 27 || last.Has(`name="dari"`) {
		t.Errorf("the search finds %q", all)
	}
}
