package web_test

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"serasi/node/casework"
)

func TestTheHandbookBeginsWithOnesOwnPart(t *testing.T) {
	w := newStrictWorld(t, casework.Actor{User: "u-loket", Name: "Tini", Roles: []casework.Role{casework.FrontDesk}})
	index := w.get("/bantuan")
	w.see(index, `id="pintasan"`, `href="/bantuan/istilah"`, `href="/bantuan/dasar"`, `href="/bantuan/untuk/loket"`)
	if own, others := strings.Index(index.body, "Untuk petugas loket"), strings.Index(index.body, "Untuk kepala balai"); own < 0 || own > others {
		t.Errorf("the front desk's part stands at %d, the head's at %d", own, others)
	}
	w.see(w.get("/loket"), `href="/bantuan/cara/loket"`)
	w.see(w.get("/bantuan/cara/loket"), "<strong>Beri nomor antrean</strong>", `loading="lazy"`, "Berikutnya: Seseorang datang tanpa KTP")
	w.see(w.get("/bantuan/untuk/loket"), `href="#kotak-masuk"`, `href="/bantuan/cara/asesmen"`, "<h3>Bagaimana kalau")
	for _, path := range []string{"/bantuan/cara/tidak-ada", "/bantuan/cara/..%2fdoc", "/bantuan/untuk/siapa", "/aset/gambar/tidak-ada.png"} {
		if a := w.get(path); a.StatusCode != http.StatusNotFound {
			t.Errorf("%s: %d", path, a.StatusCode)
		}
	}
}

func TestALookAtTheOtherLanguageChangesNoSetting(t *testing.T) {
	w := newWorld(t)
	w.see(w.get("/bantuan/cara/tanpa-ktp?bahasa=en"), `<html lang="en"`, "without an identity card", `href="/bantuan/cara/asesmen?bahasa=en"`, `href="?bahasa=id"`)
	w.see(w.get("/bantuan/cara/tanpa-ktp"), `<html lang="id"`, `href="?bahasa=en"`)
	w.see(w.get("/bantuan/cara/tanpa-ktp?bahasa=xx"), `<html lang="id"`)
	w.english()
	w.see(w.get("/bantuan"), "For social workers")
}

func TestThePublicPortHasOnlyThePartForPartners(t *testing.T) {
	w, public := twoPorts(t)
	get := func(path string) (int, string) {
		a := public.get(path)
		return a.StatusCode, a.body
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
		if status, _ := get(path); status != http.StatusNotFound || w.get(path).StatusCode != http.StatusOK {
			t.Errorf("%s: %d at the public port, or missing at the staff's", path, status)
		}
	}
}
