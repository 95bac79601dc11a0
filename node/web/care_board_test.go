package web_test

import (
	"net/http"
	"strings"
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/table"
)

// boardWorld has a house for women with three beds.
func boardWorld(t *testing.T) (*world, []care.Bed) {
	t.Helper()
	w := newStrictWorld(t, ani)
	house := care.House{Name: "Melati", Sex: "P", Beds: []care.Bed{{Name: "M1"}, {Name: "M2"}, {Name: "M3"}}}
	house, err := w.load.Care().PutHouse(t.Context(), head, 0, house)
	w.ok(err)
	return w, house.Beds
}

// outsideColleague is a social worker who may find the cases of Ani but not read them.
func outsideColleague() casework.Actor {
	other := ani
	other.User, other.Unit = casework.UserID(strings.Repeat("7", 32)), "lain"
	return other
}

func TestBedsNamePeopleOnlyToReadersOfTheirCase(t *testing.T) {
	w, beds := boardWorld(t)
	plain, secret := w.serve("Siti Rahma", "1990-01-01"), w.serve("Yuni Zahra", "1980-01-01")
	_, err := w.load.Edit(t.Context(), ani, secret.ID, secret.Version, casework.Patch{PPKS: &[]string{"16"}})
	w.ok(err)
	for i, c := range []casework.Case{plain, secret} {
		_, err := w.load.Care().Admit(t.Context(), ani, c.ID, care.Admission{Bed: beds[i].ID, From: "2026-11-22"})
		w.ok(err)
	}
	w.open(casework.Within24h, named("Wati Darurat"))
	w.see(w.get("/hunian"), "1 tempat tidur kosong", "2 dari 3 terisi", "Siti Rahma", "Yuni Zahra", "Wati Darurat")

	w.become(outsideColleague())
	a := w.get("/hunian")
	w.see(a, "S. R., 36 tahun, perempuan", "Terisi")
	for _, hidden := range []string{"Siti", "Yuni", "Y. Z.", "46 tahun", string(secret.ID), "Wati"} {
		if a.has(hidden) {
			t.Errorf("a colleague outside the cases reads %q", hidden)
		}
	}
}

func TestAnEmergencyIsOfferedABed(t *testing.T) {
	w, beds := boardWorld(t)
	w.serve("Siti Rahma", "1990")
	c := w.open(casework.Within24h, named("Wati"), stated(casework.ClaimSex, "P"), stated(casework.ClaimBorn, "1970"))
	admit := "/kasus/" + string(c.ID) + "/hunian/masuk"
	fields := []string{"bed", string(beds[0].ID), "from.d", "22", "from.m", "11", "from.y", "2026"}
	a := w.get("/hunian")
	w.see(a, "Butuh tempat malam ini", "Tempatkan di Melati M1", `action="`+admit)
	for i := 0; i < len(fields); i += 2 {
		w.see(a, `name="`+fields[i]+`" value="`+fields[i+1]+`"`)
	}
	if a := w.post(admit, fields...); a.StatusCode != http.StatusOK {
		t.Fatalf("the suggested bed is refused: %d", a.StatusCode)
	}
	if w.get("/hunian").has("Butuh tempat") {
		t.Error("somebody still needs a bed")
	}
}

func TestAResidentialPlanAsksForABed(t *testing.T) {
	w := newCareWorld(t)
	w.send("/hunian/asrama", "/hunian", "name", "Melati", "beds", "M1")
	w.send(w.at+"/rencana/tujuan", w.at+"/rencana", goalFields("0")...)
	a := w.send(w.at+"/rencana", w.at+"/rencana", "_versi", "1", "withFamily", "1")
	o, err := w.load.Get(t.Context(), ani, w.c.ID)
	w.ok(err)
	o.Case.Stage = casework.Implementation // without the assessment that this stage asks for
	w.put(table.Cases, string(w.c.ID), string(w.c.ID), o.Case)
	w.send(w.at+"/rencana/setujui", w.at, "_versi", a.seen())
	w.see(w.ask("/hunian"), "Rencananya tinggal di asrama", "Beri tempat tidur")
}

func TestOnlyBedsThatSuitAreOffered(t *testing.T) {
	w, beds := boardWorld(t)
	form := func(name, sex string) string {
		return "/kasus/" + string(w.open(casework.NotUrgent, named(name), stated(casework.ClaimSex, sex)).ID) + "/hunian/masuk"
	}
	w.see(w.get(form("Wati", "P")), string(beds[0].ID))
	man := w.get(form("Budi", "L"))
	w.seeNone(man, string(beds[0].ID))
	w.see(man, "Tidak ada tempat tidur kosong yang cocok")
}
