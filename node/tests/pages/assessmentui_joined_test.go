package pages_test

import (
	"net/http"
	"testing"

	"serasi/node/domain"
	"serasi/node/tests/webtest"
)

func TestSectionsThatShareAPageLoseNoAnswer(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	sheet := w.Begun("F2")
	at := sheet + "/kesehatan"
	w.SeeNone(w.Ask(at), `name="kesimpulan.simpulan"`) // it can signal danger
	typed := w.Typed(at, "sadar", "sadar", "kemampuan.melihat", "kabur", "kebutuhan.diberi", "Nasi bungkus", "lanjut", "1")
	w.See(w.Do(w.Request(at, typed)), `href="#f-kemampuan.melihat"`, "Nasi bungkus", `name="_versi" value="1"`)

	w.Post(sheet+"/kebutuhan", "diberi", "Selimut") // a colleague is quicker
	typed.Set("kemampuan.melihat", "banyak")
	a := w.Do(w.Request(at, typed))
	w.See(a, "Selimut", "Nasi bungkus", `name="kebutuhan._versi" value="1"`)
	if a.StatusCode != http.StatusConflict {
		t.Errorf("over a colleague's answer: %d", a.StatusCode)
	}
	typed.Set("kebutuhan._versi", "1")
	w.See(w.Do(w.Request(at, typed)), `action="`+sheet+`/kesimpulan"`, "Sadar penuh", "banyak kesulitan", "Nasi bungkus")
}

func TestTheSecondAssessmentBeginsWithAnswersOfTheFirst(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	w.Rewrite(w.C, func(c *domain.Case) { c.Ragam = []string{"fisik"} })
	w.Post(w.Begun("F2")+"/kemampuan", "berjalan", "banyak")
	w.See(w.Ask(w.Begun("F3")+"/wgss"), `name="berjalan" value="banyak" checked`, "Periksa sebelum menyimpan")
}
