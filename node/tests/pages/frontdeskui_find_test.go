package pages_test

import (
	"net/http"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/tests/webtest"
)

func TestFind(t *testing.T) {
	w := webtest.New(t)
	w.SignIn()
	if a := w.Get("/kasus"); !a.Has("Tidak ada kasus terbuka") {
		t.Errorf("an empty list: %s", a.HTML)
	}
	add := func(name string, stage domain.Stage, state domain.State, lead domain.UserID) {
		c := w.OpenCase(domain.Within24h, webtest.Named(name), webtest.Stated(domain.DetailSex, "P"))
		c.Stage, c.State, c.Lead = stage, state, lead
		w.Put(table.Cases, string(c.ID), string(c.ID), c)
	}
	for range 26 {
		add("Wati <b>", domain.Planning, domain.OnOffer, webtest.Ani.User)
	}
	add("Siti Aminah", domain.Access, domain.OnOffer, webtest.Ani.User)
	add("Siti Aminah", domain.Planning, domain.Open, webtest.Ani.User)
	add("Siti Aminah", domain.Planning, domain.OnOffer, webtest.Supervisor.User)
	w.OK(w.Cases.Rebuild(t.Context(), nil))
	a := w.Get("/kasus?tahap=4&keadaan=on+offer&milik=1")
	w.See(a, "Wati &lt;b&gt;", "4 Perencanaan layanan", "Sedang dirujuk", "Darurat", ">P<")
	w.See(a, `href="/kasus?semua=1&amp;status=on+offer&amp;worker=me"`)
	found := func(a webtest.Answer) int { return strings.Count(a.HTML, "SRK-2026-") }
	if rest := w.Next(a); found(a) != 25 || found(rest) != 1 || a.Has("Aminah") || rest.Has("Aminah") {
		t.Errorf("the filter finds %d and %d", found(a), found(rest))
	}
	a = w.Post("/kasus", "text", " Siti Aminah ")
	if found(a) != 3 || strings.Contains(a.Request.URL.String()+webtest.Between(a.HTML, "<title>", "</title>"), "Siti") {
		t.Errorf("a search finds %d at %s", found(a), a.Request.URL)
	}
	if found(w.Get(a.Request.URL.RequestURI())) != 3 {
		t.Error("coming back forgets what was looked for")
	}
	if a = w.Get("/kasus?keadaan=nosuch"); a.StatusCode != http.StatusUnprocessableEntity {
		t.Errorf("no such state: %d", a.StatusCode)
	}
}

func TestEachTabKeepsItsSearch(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	first := w.Post("/kasus", "text", "Karto").Request.URL.RequestURI()
	second := w.Post("/kasus", "text", "Paijo Sastrowardoyo")
	w.See(second, `value="Paijo Sastrowardoyo"`)
	w.See(w.Get(first), `value="Karto"`)
	if len(first) != len(second.Request.URL.RequestURI()) {
		t.Errorf("the address %s tells the length of the name", first)
	}
	otherSession := webtest.NewCaseWorld(t)
	otherSession.Post("/kasus", "text", "Paijo")
	for _, a := range []webtest.Answer{otherSession.Get(first), w.Get(first[:len(first)-4]), w.Get("/kasus?cari=1")} {
		if a.StatusCode != http.StatusOK || a.Has("Karto") || a.Has("Paijo") {
			t.Errorf("%s answers %d, or shows a search that is not its own", a.Request.URL, a.StatusCode)
		}
	}
}
