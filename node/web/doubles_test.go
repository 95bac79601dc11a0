package web_test

import (
	"net/http"
	"testing"

	"serasi/node/casework"
)

func TestPeopleJudgeDoubles(t *testing.T) {
	w := newWorld(t)
	w.signIn()
	claims := []casework.Claim{named("<b>Paimin</b> Kartodikromo"), stated(casework.ClaimBorn, "1944-03-04")}
	c := w.open(casework.NotUrgent, claims...)
	at := "/kasus/" + string(c.ID) + "/ganda"
	if a := w.get(at); a.StatusCode != http.StatusOK || a.has(`id="ganda"`) {
		t.Errorf("without doubles: %s", a.body)
	}
	other := w.open(casework.NotUrgent, claims...).ID
	if a := w.get(at); !a.has("Kemungkinan besar sama") || !a.has("nama mirip, tanggal lahir sama") || !a.has("Gabungkan: orang yang sama") || a.has("<b>Paimin") {
		t.Errorf("undecided: %s", a.body)
	}
	a := w.post(at, "other", string(other), "verdict", "same", "why_"+string(other), "ibu sama")
	if a.StatusCode != http.StatusOK || !a.has("Sudah dicatat bahwa ini orang yang sama.") {
		t.Errorf("joined: %d, %s", a.StatusCode, a.body)
	}
	if a := w.get(at); !a.has("Batalkan keputusan") || !a.has("ibu sama") || a.has("Gabungkan:") {
		t.Errorf("joined: %s", a.body)
	}
	if a := w.post(at, "other", string(other), "verdict", "maybe"); a.StatusCode != http.StatusUnprocessableEntity || !a.has(`role="alert"`) {
		t.Errorf("a verdict that does not exist: %d", a.StatusCode)
	}
	w.english()
	if a := w.get(at); !a.has("Take the decision back") || a.has("Batalkan") {
		t.Errorf("in English: %s", a.body)
	}
}
