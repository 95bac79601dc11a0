package pages_test

import (
	"net/http"
	"testing"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/tests/webtest"
	"serasi/node/web/parts/healthparts"
)

// What is due is told to whoever runs the node, with the way there.
func TestRemindersOfANode(t *testing.T) {
	c := webtest.NewConsole()
	c.Found.Reminders = []health.Finding{{
		Code: "calendar.missing", Severity: health.Mild, By: "SRK", At: webtest.Noon, Since: webtest.Noon, Page: "/kalender", Title: "The holidays of 2027 are not entered yet",
		Step: "Ask the federation officers to publish the decree as one circular for all balai: serasi circular publish holidays.",
	}}
	w := webtest.New(t, forAdmin(c))
	w.SignIn()
	if a := w.Get("/pantau/SRK"); !a.Has(">Hari libur 2027 belum diisi") || !a.Has(`href="/kalender"`) {
		t.Errorf("%d: the page does not say what is due\n%s", a.StatusCode, a.HTML)
	}
}

// Without a recovery key the page says how to come by one; with it a backup is
// one press away.
func TestBackupsPage(t *testing.T) {
	c := webtest.NewConsole()
	w := webtest.New(t, forAdmin(c))
	w.SignIn()
	if a := w.Get("/cadangan"); !a.Has("Belum ada kunci pemulihan") || !a.Has("belum pernah") || a.Has("Cadangkan sekarang") {
		t.Error("a node without a recovery key does not say so")
	}
	c.BackupState = health.Backups{Keyed: true, Made: webtest.Noon, Proven: webtest.Noon}
	if a := w.Post("/cadangan"); !a.Has("Cadangan dibuat") || !a.Has("SRK-20261122T020000Z.age") {
		t.Errorf("backing up: %d, and the new one is not listed", a.StatusCode)
	}
	w.SeeNone(w.Get("/cadangan"), "Yang perlu dilakukan")
	c.BackupState.Return = &health.Return{At: webtest.Noon, Cases: 12, Missing: 2, Astray: 1}
	if a := w.Get("/cadangan"); !a.Has("12 kasus dibandingkan") || !a.Has("2 kasus milik balai ini tidak ada di sini") || !a.Has("1 rujukan tidak dikenal") {
		t.Error("what a return has lost is not told")
	}
}

func TestConsolePages(t *testing.T) {
	c := webtest.NewConsole()
	w := webtest.New(t, forAdmin(c))
	w.SignIn()
	for path, want := range map[string][]string{
		"/anggota": {"Server inti", "meminta bergabung", "1 dari 2", "ab12", "Undang balai"},
		"/jejak":   {"Verifikasi rantai"},
	} {
		a := w.Get(path)
		for _, s := range want {
			if a.StatusCode != http.StatusOK || !a.Has(s) {
				t.Errorf("%s: %d, no %q", path, a.StatusCode, s)
			}
		}
	}
	if a := w.Post("/anggota", "code", "lmp"); !a.Has("serasi-invitation-1:abc") || !a.Has("<svg") {
		t.Errorf("the invitation is not shown: %d", a.StatusCode)
	}
	if a := w.Post("/anggota", "code", "9"); a.StatusCode != http.StatusUnprocessableEntity || !a.Has("Ada yang perlu diperbaiki") {
		t.Errorf("a code that is none: %d", a.StatusCode)
	}
	if a := w.Post("/jejak"); !a.Has("utuh sampai baris 1.234") {
		t.Errorf("the verified chain: %d", a.StatusCode)
	}
	c.Err = domain.Forbidden.Because("no")
	for _, path := range []string{"/pantau", "/pantau/BKS", "/pantau/kabar", "/anggota", "/jejak"} {
		if a := w.Get(path); a.StatusCode != http.StatusForbidden {
			t.Errorf("%s forbidden: %d", path, a.StatusCode)
		}
	}
}

// forAdmin gives the pages a console, and a visitor who sees the links between its pages.
func forAdmin(c healthparts.Console) func(*webtest.Config) {
	return func(cfg *webtest.Config) {
		cfg.Console = c
		cfg.Allowed = func(_ domain.Actor, act domain.Action) bool {
			return act == domain.ManageNode || act == domain.ReadStatus || act == access.Watch
		}
	}
}
