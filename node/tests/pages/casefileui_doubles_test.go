package pages_test

import (
	"net/http"
	"testing"

	"serasi/node/domain"
	"serasi/node/tests/webtest"
)

func TestPeopleJudgeDoubles(t *testing.T) {
	w := webtest.New(t)
	w.SignIn()
	claims := []domain.IdentityDetail{webtest.Named("<b>Paimin</b> Kartodikromo"), webtest.Stated(domain.DetailBorn, "1944-03-04")}
	c := w.OpenCase(domain.NotUrgent, claims...)
	at := "/kasus/" + string(c.ID) + "/ganda"
	if a := w.Get(at); a.StatusCode != http.StatusOK || a.Has(`id="ganda"`) {
		t.Errorf("without doubles: %s", a.HTML)
	}
	other := w.OpenCase(domain.NotUrgent, claims...).ID
	if a := w.Get(at); !a.Has("Kemungkinan besar sama") || !a.Has("nama mirip, tanggal lahir sama") || !a.Has("Gabungkan: orang yang sama") || a.Has("<b>Paimin") {
		t.Errorf("undecided: %s", a.HTML)
	}
	a := w.Post(at, "other", string(other), "verdict", "same", "why_"+string(other), "ibu sama")
	if a.StatusCode != http.StatusOK || !a.Has("Sudah dicatat bahwa ini orang yang sama.") {
		t.Errorf("joined: %d, %s", a.StatusCode, a.HTML)
	}
	if a := w.Get(at); !a.Has("Urungkan keputusan ini") || !a.Has("ibu sama") || a.Has("Gabungkan:") {
		t.Errorf("joined: %s", a.HTML)
	}
	if a := w.Post(at, "other", string(other), "verdict", "maybe"); a.StatusCode != http.StatusUnprocessableEntity || !a.Has(`role="alert"`) {
		t.Errorf("a verdict that does not exist: %d", a.StatusCode)
	}
	w.English()
	if a := w.Get(at); !a.Has("Undo this decision") || a.Has("Urungkan") {
		t.Errorf("in English: %s", a.HTML)
	}
}
