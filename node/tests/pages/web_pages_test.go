package pages_test

import (
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/tests/webtest"
)

func TestHeaders(t *testing.T) {
	w := webtest.New(t)
	w.SignIn()
	for _, path := range []string{"/masuk/pertama", "/kasus", "/tidak-ada", "/tampilan", "/bantuan"} {
		a := w.Get(path)
		for name, want := range map[string]string{
			"Content-Security-Policy": "default-src 'none'", "Cache-Control": "no-store", "X-Content-Type-Options": "nosniff", "Referrer-Policy": "same-origin",
			"X-Accel-Buffering": "no",
		} {
			if !strings.HasPrefix(a.Header.Get(name), want) {
				t.Errorf("%s: %s is %q", path, name, a.Header.Get(name))
			}
		}
		if strings.Contains(a.Header.Get("Content-Security-Policy"), "unsafe") || a.Has("<script>") || a.Has(" style=") || a.Has(" onclick=") {
			t.Errorf("%s runs what stands in the page", path)
		}
		if n := strings.Count(a.HTML, "<h1"); n != 1 {
			t.Errorf("%s has %d h1", path, n)
		}
		if !a.Has(`<html lang="id"`) {
			t.Errorf("%s has no language", path)
		}
	}
}

func TestAssetsAreKeptForGood(t *testing.T) {
	w := webtest.New(t)
	page := w.Get("/masuk")
	for _, attr := range []string{`rel="stylesheet" href="`, `script src="`} {
		path := webtest.Between(page.HTML, attr, `"`)
		a := w.Get(path)
		if a.StatusCode != http.StatusOK || !strings.Contains(a.Header.Get("Cache-Control"), "immutable") {
			t.Errorf("%s: %d %q", path, a.StatusCode, a.Header.Get("Cache-Control"))
		}
		req := w.Request(path, nil)
		req.Method, req.Body, req.ContentLength = http.MethodGet, nil, 0
		req.Header.Set("Accept-Encoding", "gzip")
		if a := w.Do(req); a.Header.Get("Content-Encoding") != "gzip" || len(a.HTML) > 10<<10 {
			t.Errorf("%s packed: %q, %d bytes", path, a.Header.Get("Content-Encoding"), len(a.HTML))
		}
	}
	if a := w.Get("/aset/none.css"); a.StatusCode != http.StatusNotFound {
		t.Errorf("no such file: %d", a.StatusCode)
	}
}

func TestForgedFormsAreRefused(t *testing.T) {
	w := webtest.New(t)
	w.SignIn()
	for name, tt := range map[string]struct{ header, value string }{
		"another site": {"Sec-Fetch-Site", "cross-site"}, "sibling": {"Sec-Fetch-Site", "same-site"}, "origin": {"Origin", "https://elsewhere.example"}, "hidden": {"Origin", "null"},
	} {
		req := w.Request("/keluar", nil)
		req.Header.Set(tt.header, tt.value)
		if a := w.Do(req); a.StatusCode != http.StatusForbidden {
			t.Errorf("%s: %d", name, a.StatusCode)
		}
	}
	if a := w.Get("/"); a.Request.URL.Path != "/" {
		t.Error("a forged form signed out")
	}
}

func TestErrorPages(t *testing.T) {
	for kind, want := range map[domain.ErrorKind]struct {
		status   int
		id, en   string
		noReason bool
	}{
		domain.Forbidden:   {http.StatusForbidden, "Tidak diizinkan", "Not permitted", false},
		domain.NotFound:    {http.StatusNotFound, "Tidak ditemukan", "Not found", false},
		domain.Conflict:    {http.StatusConflict, "Ini tidak dapat dilakukan", "This cannot be done", false},
		domain.Frozen:      {http.StatusLocked, "Kasus ini sedang dirujuk", "This case is being referred", false},
		domain.TooMany:     {http.StatusTooManyRequests, "Terlalu banyak percobaan", "Too many tries", false},
		domain.Unavailable: {http.StatusServiceUnavailable, "Belum bisa sekarang", "Not possible now", false},
		domain.Internal:    {http.StatusInternalServerError, "Ada kesalahan pada sistem", "Something went wrong here", true},
	} {
		w := webtest.New(t)
		w.SignIn()
		w.Fail(fmt.Errorf("list: %w", kind.Because("there is no such case")))
		if want.noReason {
			w.Fail(errors.New("write node.db: disk on fire"))
		}
		a := w.Get("/kasus")
		if a.StatusCode != want.status || !a.Has("<h1>"+want.id) || a.Has("disk on fire") || a.Has("kasus tidak ditemukan") == want.noReason {
			t.Errorf("%s: %d %s", kind, a.StatusCode, a.HTML)
		}
		if number := a.Header.Get("X-Request-Id"); number == "" || !a.Has(number) {
			t.Errorf("%s: the page does not tell the number of the event", kind)
		}
		w.English()
		if a = w.Get("/kasus"); !a.Has("<h1>"+want.en) || !a.Has(`lang="en"`) {
			t.Errorf("%s in English: %s", kind, a.HTML)
		}
	}
}

func TestStaleEditShowsBothTexts(t *testing.T) {
	w := webtest.New(t)
	w.SignIn()
	w.Fail(domain.Stale(domain.Case{Need: "kursi roda", Version: 3}, domain.Case{Need: "kruk <i>", Version: 2}))
	w.See(w.Get("/kasus"), "<h1>Data sudah berubah")
	a := w.Get("/kasus")
	if a.StatusCode != http.StatusConflict || !a.Has("kursi roda") || !a.Has("kruk &lt;i&gt;") || !a.Has("Kebutuhan") || a.Has("version") {
		t.Errorf("%d %s", a.StatusCode, a.HTML)
	}
}

func TestLook(t *testing.T) {
	w := webtest.New(t)
	a := w.Post("/tampilan", "lang", "en", "theme", "kontras", "text", "150", "motion", "still", "keys", "on", "_kembali", "/masuk/pertama")
	if a.Request.URL.Path != "/masuk/pertama" || !a.Has(`lang="en"`) || !a.Has(`data-theme="kontras"`) || !a.Has(`data-text="150"`) || !a.Has("data-keys") {
		t.Errorf("%s: %s", a.Request.URL, a.HTML[:400])
	}
	if a = w.Get("/tampilan"); !a.Has(`value="kontras" checked`) {
		t.Error("the form does not show what is set")
	}
	if a = w.Post("/tampilan", "theme", `"><script>`, "_kembali", "https://elsewhere.example"); a.Request.URL.Host != strings.TrimPrefix(w.Server.URL, "http://") || a.Has(`"><script>`) {
		t.Errorf("nonsense led to %s", a.Request.URL)
	}
	w.SignIn()
	if a = w.Post("/tampilan", "lang", "id", "theme", "dark"); !a.Has(`data-theme="dark"`) || !strings.HasPrefix(w.Sessions.Look.String(), "id.dark.150") {
		t.Errorf("the account keeps %q", w.Sessions.Look)
	}
	w.Post("/keluar")
	if a = w.Get("/masuk"); !a.Has(`data-theme="kontras"`) || !a.Has(`lang="en"`) {
		t.Error("before signing in the pages look as an account wants them")
	}
	w.SignIn()
	if a = w.Get("/tampilan"); !a.Has(`data-theme="dark"`) || !a.Has(`lang="id"`) {
		t.Error("the look did not follow the account")
	}
}

func TestDrafts(t *testing.T) {
	w := webtest.New(t)
	id := w.OpenCase(domain.NotUrgent).ID
	if a := w.Post("/draf", "_draf", "note", "text", "x"); a.StatusCode != http.StatusUnauthorized || len(w.Drafts()) > 0 {
		t.Errorf("a stranger: %d", a.StatusCode)
	}
	w.SignIn()
	if a := w.Post("/draf", "_draf", "note", "_kasus", string(id), "text", "x"); a.StatusCode != http.StatusNoContent || w.Draft("note", id).Fields["text"][0] != "x" {
		t.Errorf("%d %v", a.StatusCode, w.Drafts())
	}
	if a := w.Post("/draf", "text", "x"); a.StatusCode != http.StatusUnprocessableEntity {
		t.Errorf("no form: %d", a.StatusCode)
	}
}

func TestTooMuch(t *testing.T) {
	w := webtest.New(t)
	w.SignIn()
	if a := w.Do(w.Request("/draf", url.Values{"_draf": {"note"}, "text": {strings.Repeat("x", 2<<20)}})); a.StatusCode != http.StatusUnprocessableEntity || !a.Has("Ada yang perlu diperbaiki") {
		t.Errorf("%d", a.StatusCode)
	}
	for _, path := range []string{"/kasus/../kasus", "//kasus", "/kasus?" + strings.Repeat("x", 3000), "/Kasus", "/kasus/"} {
		if a := w.Get(path); a.StatusCode != http.StatusNotFound {
			t.Errorf("%.20s: %d", path, a.StatusCode)
		}
	}
}
