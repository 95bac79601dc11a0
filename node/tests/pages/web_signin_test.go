package pages_test

import (
	"net/http"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/tests/webtest"
)

func TestSignIn(t *testing.T) {
	w := webtest.New(t)
	if a := w.Get("/kasus"); a.Request.URL.Path != "/masuk" || a.Request.URL.Query().Get("kembali") != "/kasus" || !a.Has("<h1>Masuk</h1>") {
		t.Fatalf("a stranger gets %s", a.Request.URL)
	}
	a := w.Post("/masuk", "login", "ani", "password", "salah")
	if a.StatusCode != http.StatusUnprocessableEntity || !a.Has(`role="alert"`) || !a.Has("<title>Kesalahan: Masuk") || a.Has("salah\"") && a.Has(`value="salah"`) {
		t.Errorf("a wrong password: %d %s", a.StatusCode, a.HTML)
	}
	if a = w.Post("/masuk", "login", "ani", "password", "benar", "_kembali", "/kasus?tahap=2"); a.Request.URL.RequestURI() != "/kasus?tahap=2" {
		t.Errorf("signing in led to %s", a.Request.URL)
	}
	if a = w.Get("/masuk?kembali=//elsewhere.example/x"); a.Request.URL.Path != "/" {
		t.Errorf("signed in already, and led to %s", a.Request.URL)
	}
	if a = w.Post("/keluar"); a.Request.URL.Path != "/masuk" {
		t.Errorf("signing out led to %s", a.Request.URL)
	}
	if a = w.Get("/"); a.Request.URL.Path != "/masuk" {
		t.Error("still signed in")
	}
}

func TestQuickExitLocks(t *testing.T) {
	w := webtest.New(t)
	w.SignIn()
	a := w.Post("/keluar", "cara", "tutup")
	if a.Request.URL.Path != "/tutup" || a.Has("Kasus") || !a.Has("Sesi ini milik Ani") || !a.Has("Masuk dengan akun lain") {
		t.Errorf("the lock page shows %s", a.HTML)
	}
	if a = w.Get("/kasus"); a.Request.URL.Path != "/masuk" || !a.Has("Layar terkunci") || a.Has("name=\"login\"") {
		t.Errorf("a locked session shows %s", a.Request.URL)
	}
	if a = w.Post("/masuk", "password", "benar", "_kembali", "/kasus"); a.Request.URL.Path != "/kasus" {
		t.Errorf("unlocking led to %s", a.Request.URL)
	}
}

// Browsers keep cookies apart by host and not by port.
func TestTwoBalaiOnOneHost(t *testing.T) {
	here, there := webtest.New(t), webtest.New(t, func(c *webtest.Config) { c.Balai = "MGL" })
	there.Client = here.Client // one browser
	here.SignIn()
	there.SignIn()
	if a := here.Get("/"); a.Request.URL.Path != "/" {
		t.Error("signing in at one balai signs out of the other")
	}
	there.Post("/keluar")
	if a := here.Get("/"); a.Request.URL.Path != "/" {
		t.Error("signing out of one balai signs out of the other")
	}
	here.Post("/keluar")
	here.English()
	if a := there.Get("/masuk"); !a.Has("<h1>Masuk</h1>") {
		t.Error("the language of one balai is that of the other")
	}
	if a := here.Get("/masuk"); a.Has("<h1>Masuk</h1>") {
		t.Error("the language is forgotten")
	}
}

func TestTextSurvivesATimeOut(t *testing.T) {
	w := webtest.New(t)
	id := w.OpenCase(domain.NotUrgent).ID
	w.SignIn()
	w.Sessions.Sessions = map[string]*webtest.Session{} // the time-out
	a := w.Post("/draf/buang", "_draf", "note", "_kasus", string(id), "text", "Ibu datang <b>pagi</b>")
	if a.StatusCode != http.StatusUnauthorized || !a.Has("Tulisan Anda tidak hilang") {
		t.Fatalf("%d %s", a.StatusCode, a.HTML)
	}
	kept := webtest.Between(a.HTML, `name="_isi" value="`, `"`)
	if kept == "" || strings.Contains(kept, "<b>") {
		t.Fatalf("what was sent is kept as %q", kept)
	}
	w.Post("/masuk", "login", "ani", "password", "benar", "_kembali", "/", "_isi", strings.ReplaceAll(kept, "&amp;", "&"))
	if d := w.Draft("note", id); len(d.Fields["text"]) != 1 || d.Fields["text"][0] != "Ibu datang <b>pagi</b>" || d.By != webtest.Ani.User {
		t.Errorf("the draft is %+v", d)
	}
}

func TestStepUpDoesWhatWasMeant(t *testing.T) {
	w := webtest.New(t)
	w.SignIn()
	w.Fail(webtest.ErrStepUp)
	if a := w.Get("/kasus?tahap=3"); a.Request.URL.Path != "/masuk/ulang" || !a.Has("memastikan bahwa ini memang Anda") {
		t.Fatalf("led to %s", a.Request.URL)
	}
	if a := w.Prove("salah"); a.StatusCode != http.StatusUnprocessableEntity || !a.Has(`role="alert"`) {
		t.Errorf("a wrong password: %d", a.StatusCode)
	}
	w.Fail(nil)
	if a := w.Prove("benar"); a.Request.URL.RequestURI() != "/kasus?tahap=3" {
		t.Errorf("led to %s", a.Request.URL)
	}
	if len(w.Drafts()) != 0 {
		t.Errorf("what was meant is still kept: %v", w.Drafts())
	}
	if a := w.Get("/masuk/ulang"); a.Request.URL.Path != "/" {
		t.Errorf("nothing is meant, and led to %s", a.Request.URL)
	}
}

// Each page that asks for the password names its act and does that one.
func TestTwoPagesAskForThePassword(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	w.Fail(webtest.ErrStepUp, domain.AddToCase)
	ask := func(text string) (number string) {
		t.Helper()
		a := w.Post(w.At+"/catatan", "kind", "visit", "text", text)
		if a.Request.URL.Path != "/masuk/ulang" || !a.Has("Melanjutkan yang baru saja Anda kirim") {
			t.Fatalf("led to %s", a.Request.URL)
		}
		return a.Request.URL.Query().Get("untuk")
	}
	first, second := ask("yang pertama"), ask("yang kedua")
	w.Fail(nil)
	if a := w.Post("/masuk/ulang", "untuk", first, "password", "benar"); a.StatusCode != http.StatusOK || !a.Has("yang pertama") || a.Has("yang kedua") {
		t.Errorf("the first page: %d at %s", a.StatusCode, a.Request.URL)
	}
	if a := w.Post("/masuk/ulang", "untuk", first, "password", "benar"); a.Request.URL.Path != "/" {
		t.Errorf("the first page again: %s", a.Request.URL)
	}
	if a := w.Post("/masuk/ulang", "untuk", second, "password", "benar"); a.StatusCode != http.StatusOK || !a.Has("yang kedua") {
		t.Errorf("the second page: %d at %s", a.StatusCode, a.Request.URL)
	}
}

func TestFirstAccount(t *testing.T) {
	w := webtest.New(t)
	w.Sessions.First = domain.JoinFieldErrors(domain.FieldError{Field: "password", Words: "is missing"})
	if a := w.Post("/masuk/pertama", "code", "X", "login", "it"); a.StatusCode != http.StatusUnprocessableEntity || !a.Has(`href="#f-password"`) || !a.Has(`aria-invalid="true"`) {
		t.Errorf("%d %s", a.StatusCode, a.HTML)
	}
	w.Sessions.First = nil
	if a := w.Post("/masuk/pertama", "code", "X", "login", "it", "password", "panjang sekali"); a.Request.URL.Path != "/masuk" {
		t.Errorf("led to %s", a.Request.URL)
	}
}
