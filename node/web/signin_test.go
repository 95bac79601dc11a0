package web_test

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"serasi/node/casework"
	"serasi/node/web"
)

func TestSignIn(t *testing.T) {
	w := newWorld(t)
	if a := w.get("/kasus"); a.Request.URL.Path != "/masuk" || a.Request.URL.Query().Get("kembali") != "/kasus" || !a.has("<h1>Masuk</h1>") {
		t.Fatalf("a stranger gets %s", a.Request.URL)
	}
	a := w.post("/masuk", "login", "ani", "password", "salah")
	if a.StatusCode != http.StatusUnprocessableEntity || !a.has(`role="alert"`) || !a.has("<title>Kesalahan: Masuk") || a.has("salah\"") && a.has(`value="salah"`) {
		t.Errorf("a wrong password: %d %s", a.StatusCode, a.body)
	}
	if a = w.post("/masuk", "login", "ani", "password", "benar", "_kembali", "/kasus?tahap=2"); a.Request.URL.RequestURI() != "/kasus?tahap=2" {
		t.Errorf("signing in led to %s", a.Request.URL)
	}
	if a = w.get("/masuk?kembali=//elsewhere.example/x"); a.Request.URL.Path != "/" {
		t.Errorf("signed in already, and led to %s", a.Request.URL)
	}
	if a = w.post("/keluar"); a.Request.URL.Path != "/masuk" {
		t.Errorf("signing out led to %s", a.Request.URL)
	}
	if a = w.get("/"); a.Request.URL.Path != "/masuk" {
		t.Error("still signed in")
	}
}

func TestQuickExitLocks(t *testing.T) {
	w := newWorld(t)
	w.signIn()
	a := w.post("/keluar", "cara", "tutup")
	if a.Request.URL.Path != "/tutup" || a.has("Ani") || a.has("Kasus") || !a.has("Kalender") {
		t.Errorf("the neutral page shows %s", a.body)
	}
	if a = w.get("/kasus"); a.Request.URL.Path != "/masuk" || !a.has("Sesi terkunci") || a.has("name=\"login\"") {
		t.Errorf("a locked session shows %s", a.Request.URL)
	}
	if a = w.post("/masuk", "password", "benar", "_kembali", "/kasus"); a.Request.URL.Path != "/kasus" {
		t.Errorf("unlocking led to %s", a.Request.URL)
	}
}

// Browsers keep cookies apart by host and not by port.
func TestTwoBalaiOnOneHost(t *testing.T) {
	here, there := newWorld(t), newWorld(t, func(c *web.Config) { c.Balai = "MGL" })
	there.http = here.http // one browser
	here.signIn()
	there.signIn()
	if a := here.get("/"); a.Request.URL.Path != "/" {
		t.Error("signing in at one balai signs out of the other")
	}
	there.post("/keluar")
	if a := here.get("/"); a.Request.URL.Path != "/" {
		t.Error("signing out of one balai signs out of the other")
	}
	here.post("/keluar")
	here.english()
	if a := there.get("/masuk"); !a.has("<h1>Masuk</h1>") {
		t.Error("the language of one balai is that of the other")
	}
	if a := here.get("/masuk"); a.has("<h1>Masuk</h1>") {
		t.Error("the language is forgotten")
	}
}

// Every balai gave its cookies the same names once.
func TestCookiesOfOldNames(t *testing.T) {
	w := newWorld(t)
	at, err := url.Parse(w.srv.URL)
	if err != nil {
		t.Fatal(err)
	}
	old := func(name, value string) {
		w.http.Jar.SetCookies(at, []*http.Cookie{{Name: name, Value: value, Path: "/"}})
	}
	w.door.sessions["begun-before"] = &session{kept: map[string]string{}}
	old("serasi", "begun-before")
	if a := w.get("/"); a.Request.URL.Path != "/" {
		t.Error("a session that began before is not read")
	}
	w.post("/keluar")
	if a := w.get("/"); a.Request.URL.Path != "/masuk" || len(w.http.Jar.Cookies(at)) != 0 {
		t.Errorf("signing out left %v", w.http.Jar.Cookies(at))
	}
	old("serasi", "of another balai")
	old("tampilan", "en")
	if a := w.get("/masuk"); a.has("<h1>Masuk</h1>") {
		t.Error("the display that was chosen before is not read")
	}
	w.signIn()
	w.post("/keluar")
	if len(w.http.Jar.Cookies(at)) != 3 { // one of them knows this browser again
		t.Errorf("the cookie of another balai is gone: %v", w.http.Jar.Cookies(at))
	}
}

func TestTextSurvivesATimeOut(t *testing.T) {
	w := newWorld(t)
	id := w.open(casework.NotUrgent).ID
	w.signIn()
	w.door.sessions = map[string]*session{} // the time-out
	a := w.post("/draf/buang", "_draf", "note", "_kasus", string(id), "text", "Ibu datang <b>pagi</b>")
	if a.StatusCode != http.StatusUnauthorized || !a.has("Tulisan Anda tidak hilang") {
		t.Fatalf("%d %s", a.StatusCode, a.body)
	}
	kept := between(a.body, `name="_isi" value="`, `"`)
	if kept == "" || strings.Contains(kept, "<b>") {
		t.Fatalf("what was sent is kept as %q", kept)
	}
	w.post("/masuk", "login", "ani", "password", "benar", "_kembali", "/", "_isi", strings.ReplaceAll(kept, "&amp;", "&"))
	if d := w.draft("note", id); len(d.Fields["text"]) != 1 || d.Fields["text"][0] != "Ibu datang <b>pagi</b>" || d.By != ani.User {
		t.Errorf("the draft is %+v", d)
	}
}

func between(s, from, to string) string {
	_, s, _ = strings.Cut(s, from)
	s, _, _ = strings.Cut(s, to)
	return s
}

func TestStepUpDoesWhatWasMeant(t *testing.T) {
	w := newWorld(t)
	w.signIn()
	w.gate.failure = prove{casework.Forbidden.Because("sign in again to confirm this")}
	if a := w.get("/kasus?tahap=3"); a.Request.URL.Path != "/masuk/ulang" || !a.has("memastikan bahwa ini memang Anda") {
		t.Fatalf("led to %s", a.Request.URL)
	}
	if a := w.prove("salah"); a.StatusCode != http.StatusUnprocessableEntity || !a.has(`role="alert"`) {
		t.Errorf("a wrong password: %d", a.StatusCode)
	}
	w.gate.failure = nil
	if a := w.prove("benar"); a.Request.URL.RequestURI() != "/kasus?tahap=3" {
		t.Errorf("led to %s", a.Request.URL)
	}
	if len(w.drafts()) != 0 {
		t.Errorf("what was meant is still kept: %v", w.drafts())
	}
	if a := w.get("/masuk/ulang"); a.Request.URL.Path != "/" {
		t.Errorf("nothing is meant, and led to %s", a.Request.URL)
	}
}

// Each page that asks for the password names its act and does that one.
func TestTwoPagesAskForThePassword(t *testing.T) {
	w := newCaseWorld(t)
	w.gate.refuse = prove{casework.Forbidden.Because("sign in again to confirm this")}
	ask := func(text string) (number string) {
		t.Helper()
		a := w.post(w.at+"/catatan", "kind", "visit", "text", text)
		if a.Request.URL.Path != "/masuk/ulang" || !a.has("Melanjutkan yang baru saja Anda kirim") {
			t.Fatalf("led to %s", a.Request.URL)
		}
		return a.Request.URL.Query().Get("untuk")
	}
	first, second := ask("yang pertama"), ask("yang kedua")
	w.gate.refuse = nil
	if a := w.post("/masuk/ulang", "untuk", first, "password", "benar"); a.StatusCode != http.StatusOK || !a.has("yang pertama") || a.has("yang kedua") {
		t.Errorf("the first page: %d at %s", a.StatusCode, a.Request.URL)
	}
	if a := w.post("/masuk/ulang", "untuk", first, "password", "benar"); a.Request.URL.Path != "/" {
		t.Errorf("the first page again: %s", a.Request.URL)
	}
	if a := w.post("/masuk/ulang", "untuk", second, "password", "benar"); a.StatusCode != http.StatusOK || !a.has("yang kedua") {
		t.Errorf("the second page: %d at %s", a.StatusCode, a.Request.URL)
	}
}

func TestFirstAccount(t *testing.T) {
	w := newWorld(t)
	w.door.first = casework.Faulty(casework.Fault{Field: "password", Words: "is missing"})
	if a := w.post("/masuk/pertama", "code", "X", "login", "it"); a.StatusCode != http.StatusUnprocessableEntity || !a.has(`href="#f-password"`) || !a.has(`aria-invalid="true"`) {
		t.Errorf("%d %s", a.StatusCode, a.body)
	}
	w.door.first = nil
	if a := w.post("/masuk/pertama", "code", "X", "login", "it", "password", "panjang sekali"); a.Request.URL.Path != "/masuk" {
		t.Errorf("led to %s", a.Request.URL)
	}
}
