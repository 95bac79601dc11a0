package pages_test

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/tests/webtest"
)

func TestTheHandbookBeginsWithOnesOwnPart(t *testing.T) {
	w := webtest.NewStrict(t, domain.Actor{User: "u-loket", Name: "Tini", Roles: []domain.Role{domain.FrontDesk}})
	index := w.Get("/bantuan")
	w.See(index, `id="pintasan"`, `href="/bantuan/istilah"`, `href="/bantuan/dasar"`, `href="/bantuan/untuk/loket"`)
	if own, others := strings.Index(index.HTML, "Untuk petugas loket"), strings.Index(index.HTML, "Untuk kepala balai"); own < 0 || own > others {
		t.Errorf("the front desk's part stands at %d, the head's at %d", own, others)
	}
	w.See(w.Get("/loket"), `href="/bantuan/cara/loket"`)
	w.See(w.Get("/bantuan/cara/loket"), "<strong>Beri nomor antrean</strong>", `loading="lazy"`, "Berikutnya: Seseorang datang tanpa KTP")
	w.See(w.Get("/bantuan/untuk/loket"), `href="#kotak-masuk"`, `href="/bantuan/cara/asesmen"`, "<h3>Bagaimana kalau")
	for _, path := range []string{"/bantuan/cara/tidak-ada", "/bantuan/cara/..%2fdoc", "/bantuan/untuk/siapa", "/aset/gambar/tidak-ada.png"} {
		if a := w.Get(path); a.StatusCode != http.StatusNotFound {
			t.Errorf("%s: %d", path, a.StatusCode)
		}
	}
}

func TestALookAtTheOtherLanguageChangesNoSetting(t *testing.T) {
	w := webtest.New(t)
	w.See(w.Get("/bantuan/cara/tanpa-ktp?bahasa=en"), `<html lang="en"`, "without an identity card", `href="/bantuan/cara/asesmen?bahasa=en"`, `href="?bahasa=id"`)
	w.See(w.Get("/bantuan/cara/tanpa-ktp"), `<html lang="id"`, `href="?bahasa=en"`)
	w.See(w.Get("/bantuan/cara/tanpa-ktp?bahasa=xx"), `<html lang="id"`)
	w.English()
	w.See(w.Get("/bantuan"), "For social workers")
}

func TestThePublicPortHasOnlyThePartForPartners(t *testing.T) {
	w, public := webtest.TwoPorts(t)
	get := func(path string) (int, string) {
		a := public.Get(path)
		return a.StatusCode, a.HTML
	}
	if _, page := get("/meja/masuk"); !strings.Contains(page, `href="/bantuan/cara/mitra-masuk"`) {
		t.Error("a partner's page does not lead to its task")
	}
	if _, page := get("/minta"); strings.Contains(page, "/bantuan") {
		t.Error("a family's page leads to the handbook")
	}
	for _, from := range []string{"/bantuan", "/bantuan/cara/mitra-masuk", "/bantuan/untuk/mitra"} {
		_, page := get(from)
		links := regexp.MustCompile(`"(/bantuan|/aset/gambar)[^"]*`).FindAllString(page, -1)
		for _, link := range links {
			if status, _ := get(link[1:]); status != http.StatusOK {
				t.Errorf("%s leads to %s: %d", from, link[1:], status)
			}
		}
		if len(links) < 3 {
			t.Errorf("%s leads only to %q", from, links)
		}
	}
	for _, path := range []string{"/bantuan/cara/merujuk", "/bantuan/untuk/peksos", "/bantuan/dasar", "/aset/gambar/merujuk.png"} {
		if status, _ := get(path); status != http.StatusNotFound || w.Get(path).StatusCode != http.StatusOK {
			t.Errorf("%s: %d at the public port, or missing at the staff's", path, status)
		}
	}
}

func TestHelp(t *testing.T) {
	w := webtest.New(t)
	if a := w.Next(w.Get("/bantuan/istilah")); !a.Has(`rel="next"`) || a.StatusCode != http.StatusOK {
		t.Error("no further words")
	}
	if a := w.Get("/bantuan/istilah?dari=-3"); a.StatusCode != http.StatusOK {
		t.Errorf("nonsense: %d", a.StatusCode)
	}
}
