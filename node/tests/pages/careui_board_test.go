package pages_test

import (
	"net/http"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/tests/webtest"
)

// boardWorld has a house for women with three beds.
func boardWorld(t *testing.T) (*webtest.World, []care.Bed) {
	t.Helper()
	w := webtest.NewStrict(t, webtest.Ani)
	dormitory := care.Dormitory{Name: "Melati", Sex: "P", Beds: []care.Bed{{Name: "M1"}, {Name: "M2"}, {Name: "M3"}}}
	dormitory, err := w.Cases.Care().PutDormitory(t.Context(), webtest.Head, 0, dormitory)
	w.OK(err)
	return w, dormitory.Beds
}

// outsideColleague is a social worker who may find the cases of Ani but not read them.
func outsideColleague() domain.Actor {
	other := webtest.Ani
	other.User, other.Unit = domain.UserID(strings.Repeat("7", 32)), "lain"
	return other
}

func TestBedsNamePeopleOnlyToReadersOfTheirCase(t *testing.T) {
	w, beds := boardWorld(t)
	plain, secret := w.Serve("Siti Rahma", "1990-01-01"), w.Serve("Yuni Zahra", "1980-01-01")
	_, err := w.Cases.Edit(t.Context(), webtest.Ani, secret.ID, secret.Version, domain.Patch{PPKS: &[]string{"16"}})
	w.OK(err)
	for i, c := range []domain.Case{plain, secret} {
		_, err := w.Cases.Care().Admit(t.Context(), webtest.Ani, c.ID, care.Admission{Bed: beds[i].ID, From: "2026-11-22"})
		w.OK(err)
	}
	w.OpenCase(domain.Within24h, webtest.Named("Wati Darurat"))
	w.See(w.Get("/hunian"), "1 tempat tidur kosong", "2 dari 3 terisi", "Siti Rahma", "Yuni Zahra", "Wati Darurat")

	w.Become(outsideColleague())
	a := w.Get("/hunian")
	w.See(a, "S. R., 36 tahun, perempuan", "Terisi")
	for _, hidden := range []string{"Siti", "Yuni", "Y. Z.", "46 tahun", string(secret.ID), "Wati"} {
		if a.Has(hidden) {
			t.Errorf("a colleague outside the cases reads %q", hidden)
		}
	}
}

func TestAnEmergencyIsOfferedABed(t *testing.T) {
	w, beds := boardWorld(t)
	w.Serve("Siti Rahma", "1990")
	c := w.OpenCase(domain.Within24h, webtest.Named("Wati"), webtest.Stated(domain.DetailSex, "P"), webtest.Stated(domain.DetailBorn, "1970"))
	admit := "/kasus/" + string(c.ID) + "/hunian/masuk"
	fields := []string{"bed", string(beds[0].ID), "from.d", "22", "from.m", "11", "from.y", "2026"}
	a := w.Get("/hunian")
	w.See(a, "Butuh tempat malam ini", "Tempatkan di Melati M1", `action="`+admit)
	for i := 0; i < len(fields); i += 2 {
		w.See(a, `name="`+fields[i]+`" value="`+fields[i+1]+`"`)
	}
	if a := w.Post(admit, fields...); a.StatusCode != http.StatusOK {
		t.Fatalf("the suggested bed is refused: %d", a.StatusCode)
	}
	if w.Get("/hunian").Has("Butuh tempat") {
		t.Error("somebody still needs a bed")
	}
}

func TestAResidentialPlanAsksForABed(t *testing.T) {
	w := webtest.NewCareWorld(t)
	w.Become(webtest.Supervisor)
	w.Send("/hunian/asrama", "/hunian", "name", "Melati", "beds", "M1")
	w.Become(webtest.Ani)
	w.Send(w.At+"/rencana/tujuan", w.At+"/rencana", goalFields("0")...)
	a := w.Send(w.At+"/rencana", w.At+"/rencana", "_versi", "1", "withFamily", "1")
	o, err := w.Cases.Get(t.Context(), webtest.Ani, w.C.ID)
	w.OK(err)
	o.Case.Stage = domain.Implementation // without the assessment that this stage asks for
	w.Put(table.Cases, string(w.C.ID), string(w.C.ID), o.Case)
	w.Become(webtest.Supervisor)
	w.Send(w.At+"/rencana/setujui", w.At, "_versi", a.Seen())
	w.See(w.Ask("/hunian"), "Rencananya tinggal di asrama", "Beri tempat tidur")
}

func TestOnlyBedsThatSuitAreOffered(t *testing.T) {
	w, beds := boardWorld(t)
	form := func(name, sex string) string {
		return "/kasus/" + string(w.OpenCase(domain.NotUrgent, webtest.Named(name), webtest.Stated(domain.DetailSex, sex)).ID) + "/hunian/masuk"
	}
	w.See(w.Get(form("Wati", "P")), string(beds[0].ID))
	man := w.Get(form("Budi", "L"))
	w.SeeNone(man, string(beds[0].ID))
	w.See(man, "Tidak ada tempat tidur kosong yang cocok")
}
