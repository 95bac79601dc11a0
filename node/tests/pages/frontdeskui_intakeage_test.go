package pages_test

import (
	"testing"

	"serasi/node/domain/data/table"
	"serasi/node/tests/webtest"
)

func TestOneFieldTakesAnAgeOrABirth(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	w.SeeNone(w.Ask("/kasus/baru?lengkap=1"), `name="born.y"`, `name="age_to"`)
	for typed, want := range map[string]string{
		"70an": "1955..1956", "9 - 11 tahun": "2014..2017", "17/8/1990": "1990-08-17", "1 AGUSTUS 1991": "1991-08-01",
		"Mei 1992": "1992-05", "1993": "1993", "1994-02-03": "1994-02-03",
		"18-08-90": "1990-08-18", "2-3-21": "2021-03-02", "12 Ags 1990": "1990-08-12", "12 Nop 1990": "1990-11-12",
		"3 Pebruari 1960": "1960-02-03", "8 bulan": "2026-03",
		"31-02-1990": "", "11-9": "",
	} {
		a := w.Post("/kasus/baru", "name", "Contoh", "age", typed, "urgency", "normal", "basis", "consent", "ganda", "baru")
		if want == "" {
			w.See(a, `href="#f-age"`)
		} else if !w.Store.Holds(table.Persons, `"value":"`+want+`"`) {
			t.Errorf("%q is not stored as %s", typed, want)
		}
	}
}

func TestATopicOfTheRegistrationHasBothHalves(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	a := w.Post("/kasus/baru", "lengkap", "kedatangan", "basis", "public task")
	w.See(a, `name="source"`, `name="others"`, `name="f1.ditemukan.tempat"`, `name="basis" value="public task"`)
	w.SeeNone(a, `name="found"`, `name="f1.berkas.ktp"`)
	w.Post("/kasus/baru", "name", "Darmi", "urgency", "normal", "basis", "consent", "f1.ditemukan.tempat", "Pasar Legi")
	if !w.Store.Holds(table.Persons, "Pasar Legi") {
		t.Error("where she was found must be typed again for her identity")
	}
}
