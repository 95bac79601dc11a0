package pages_test

import (
	"html"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/tests/webtest"
)

const nursesNote = "Tensi 130/80 pagi ini"

func TestAFormIsSavedOnlyForItsUser(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	notes := w.At + "/catatan"
	page := w.Get(notes).HTML
	main := webtest.Between(page, "<main", "</main>")
	number, draft := webtest.Between(main, `name="_nomor" value="`, `"`), webtest.Between(main, `name="_draf" value="`, `"`)
	note := func(number string) url.Values {
		return url.Values{"_nomor": {number}, "_draf": {draft}, "_kasus": {string(w.C.ID)}, "kind": {"progress"}, "text": {nursesNote}}
	}
	isRefused := func(what string, a webtest.Answer) {
		t.Helper()
		if a.StatusCode != http.StatusConflict || !a.Has("dibuka oleh pengguna lain") || a.Has("Tensi") || len(w.Drafts()) > 0 {
			t.Errorf("%s: %d, %d drafts\n%s", what, a.StatusCode, len(w.Drafts()), a.HTML)
		}
	}
	signInWith := func(fields url.Values) webtest.Answer {
		w.NewBrowser()
		carried := webtest.Between(w.Do(w.Request(notes, fields)).HTML, `name="_isi" value="`, `"`)
		return w.Post("/masuk", "login", "ani", "password", "benar", "_kembali", notes, "_isi", html.UnescapeString(carried))
	}

	w.Become(webtest.Actor(0xb7, "Kepala", domain.Head))
	isRefused("the form", w.Do(w.Request(notes, note(number))))
	isRefused("its draft", w.Do(w.Request("/draf", note(number))))
	isRefused("the display settings", w.Post("/tampilan", "_nomor", number, "lang", "en"))
	w.Post("/keluar", "_nomor", number, "cara", "tutup")
	isRefused("the form in a locked session", w.Do(w.Request(notes, note(number))))
	isRefused("the form through the sign-in", signInWith(note(number)))
	if a := w.Post("/keluar", "_nomor", number); a.Request.URL.Path != "/masuk" {
		t.Errorf("signing out from another user's page leads to %s", a.Request.URL.Path)
	}

	w.Become(webtest.Ani)
	w.See(signInWith(note(number)), nursesNote)
	ofRelease09, _, _ := strings.Cut(number, ".")
	for _, number := range []string{number, ofRelease09, ""} {
		if a := w.Do(w.Request(notes, note(number))); a.StatusCode != http.StatusOK || a.Request.URL.Path == notes {
			t.Errorf("the number %q: %d at %s", number, a.StatusCode, a.Request.URL.Path)
		}
	}
}

func TestAnOpenPageLearnsWhatBecameOfItsSession(t *testing.T) {
	w := webtest.New(t)
	w.SignIn()
	updates := html.UnescapeString(webtest.Between(w.Get("/akun").HTML, `data-live="`, `"`))
	want := func(query, answer string) {
		t.Helper()
		if a := w.Get(updates + query); !a.Has(answer) {
			t.Errorf("%.20s: want %s, got %d %.200s", query, answer, a.StatusCode, a.HTML)
		}
	}
	want("", `"open","inbox":1`)
	want("&kotak=0", `"open","inbox":1`)
	want("&cap="+strings.Repeat("ABCDEFGHIJ.", 499), `"open"`) // the stamps of the largest house
	w.Post("/keluar", "cara", "tutup")
	want("&kotak=1", `"locked","inbox":0`)
	w.Become(webtest.Actor(0xb7, "Kepala", domain.Head))
	want("&kotak=1", `"gone","inbox":0`)
	clear(w.Sessions.Sessions)
	want("&kotak=1", `"ended","inbox":0`)
	w.Post("/keluar")
	want("&kotak=1", `"gone","inbox":0`)
}

func TestALinkKeepsItsQueryThroughTheSignIn(t *testing.T) {
	w := webtest.New(t)
	for link, want := range map[string]string{
		"/kasus?sort=name&sex=P":                 "/kasus?sort=name&sex=P",
		"/kasus?x=" + strings.Repeat("%20", 600): "/kasus", // the address of the sign-in would be too long
	} {
		w.NewBrowser()
		back := html.UnescapeString(webtest.Between(w.Get(link).HTML, `name="_kembali" value="`, `"`))
		if a := w.Post("/masuk", "login", "ani", "password", "benar", "_kembali", back); a.Request.URL.RequestURI() != want {
			t.Errorf("%.30s leads to %s", link, a.Request.URL.RequestURI())
		}
	}
}

func TestAPhoneNumberWithItsAreaCodeIsTaken(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	for typed, stored := range map[string]string{"(0271) 555123": "0271555123", "0812.5550.0002": "081255500002"} {
		claim := domain.IdentityDetail{Kind: domain.DetailPhone, Value: typed}
		person, _, err := w.Cases.AddClaims(t.Context(), webtest.Ani, w.C.ID, []domain.IdentityDetail{claim})
		w.OK(err)
		if got := person.Claims[len(person.Claims)-1].Value; got != stored {
			t.Errorf("%s is stored as %s", typed, got)
		}
	}
}
