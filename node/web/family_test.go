package web_test

import (
	"context"
	"reflect"
	"testing"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/courier"
	"serasi/node/outreach"
	"serasi/node/room"
)

func (w *world) newOutreach() *outreach.Service {
	nobody := func() []casework.BalaiCode { return nil }
	post, err := courier.New(courier.Config{
		Self:    "SRK",
		Store:   w.shelf,
		Members: nobody,
		Tell:    func(context.Context, casework.BalaiCode, []byte) error { return nil },
		NewID:   w.newID,
		Clock:   w.clock,
	})
	if err != nil {
		w.t.Fatal(err)
	}
	s, err := outreach.New(outreach.Config{
		Base: room.Base{
			Guard: casework.Guard{Store: w.shelf, Gate: access.Gate{Clock: w.clock}, Trail: access.Trail{Clock: w.clock}},
			Balai: "SRK",
			Zone:  wib,
			Clock: w.clock,
			NewID: w.newID,
			Shred: func(context.Context, ...string) error { return nil },
		},
		Cases:   w.load,
		Courier: post,
		Members: nobody,
	})
	if err != nil {
		w.t.Fatal(err)
	}
	return s
}

func TestATripFromPlanToReport(t *testing.T) {
	w := newStrictWorld(t, ani)
	at := w.post("/penjangkauan/baru", "kind", "natural", "place", "Selo", "day.d", "21", "day.m", "11", "day.y", "2026").Request.URL.Path
	w.see(w.post(at, "name", "Karto Wiyono", "need", "device", "age", "70", "sex", "L", "urgent", "1"), "SRK-001", "Karto Wiyono")
	w.see(w.post(at, "name", "Lastri", "need", "basic", "helped", "1"), "SRK-002")
	w.become(head)
	w.see(w.get("/"), "Tangani orang yang ditemui", "Selo")
	w.become(ani)
	list := w.post(at+"/orang/SRK-001", "category", "17")
	if w.see(list, "SRK-2026-00001", "K. W."); list.has("Karto") || list.has("Lastri") {
		t.Error("the list keeps the name of somebody who no longer waits")
	}
	if again := w.post(at+"/orang/SRK-001", "name", "Karto"); again.StatusCode != 409 {
		t.Errorf("a second case: %d", again.StatusCode)
	}
	w.see(w.get("/kasus"), "Karto Wiyono", "70")
	w.become(supervisor) // who has no grant for the group of category 17
	for _, path := range []string{at, at + "/orang/SRK-001"} {
		if a := w.get(path); a.StatusCode != 200 || a.has("SRK-2026") || a.has(`"/kasus/`) {
			t.Errorf("%s: %d, or it tells of a secret case", path, a.StatusCode)
		}
	}
	w.see(w.post(at+"/tutup", "report", "Dua orang dibantu."), "Ditutup pada", "Dua orang dibantu.")
	month, err := w.reports.Get(t.Context(), head, "2026-11", false)
	if trips, met := month.Figure("outreach.trips"), month.Figure("outreach.met"); err != nil || trips.Value != 1 || met.Value != 2 {
		t.Errorf("the month counts %+v and %+v: %v", trips, met, err)
	}
}

func TestAHouseholdShowsItsMembers(t *testing.T) {
	w := newStrictWorld(t, ani)
	at := "/kasus/" + string(w.open(casework.NotUrgent, named("Keluarga Darmo")).ID)
	add := func(pairs ...string) {
		w.post(at+"/anggota/baru", append(pairs, "since.d", "1", "since.m", "11", "since.y", "2026")...)
	}
	add("name", "Darmo", "role", "head")
	add("name", "Wati", "role", "child", "born", "2019")
	add("name", "Pindah", "role", "child", "until.d", "22", "until.m", "11", "until.y", "2026")
	w.see(w.get(at+"/orang"), "Keluarga, 2 jiwa", "Wati", "2019")
	w.see(w.get(at+"/anggota?lihat=former"), "Pindah", "Sekarang <b>2</b>", "Sebelumnya <b>1</b>", "bentuk=csv")
	add("name", "Rumah sebelah", "role", "resident", "persons", "7")
	w.see(w.get(at), "Komunitas, 9 jiwa")
}

func TestARelationShowsOnlyToWhoeverReadsBothCases(t *testing.T) {
	w := newStrictWorld(t, ani)
	open := func(name string, in casework.Intake) casework.CaseID {
		in.Claims, in.Urgency, in.Basis = []casework.Claim{named(name)}, casework.NotUrgent, casework.ByPublicTask
		c, _, _, err := w.load.Open(t.Context(), ani, in)
		w.ok(err)
		return c.ID
	}
	mother, son := open("Marni", casework.Intake{}), open("Bagus", casework.Intake{PPKS: []string{"17"}})
	withoutGrant := func() []any {
		overview, err := w.load.Get(t.Context(), supervisor, mother)
		w.ok(err)
		situation, err := w.load.Situation(t.Context(), supervisor, mother, casework.Indonesian)
		w.ok(err)
		return []any{overview, situation}
	}
	before, at := withoutGrant(), "/kasus/"+string(mother)+"/kerabat"
	w.see(w.post(at, "q", "bagus"), string(son))
	w.see(w.post(at, "other", string(son), "kind", "child"), "Bagus", "anaknya")
	w.see(w.get("/kasus/"+string(son)+"/orang"), "Marni", "orang tuanya")
	if after := withoutGrant(); !reflect.DeepEqual(before, after) {
		t.Errorf("a hidden relation changed\n%+v\nto\n%+v", before, after)
	}
	hidden := w.load.Relate(t.Context(), supervisor, mother, caseload.Relation{Other: son, Kind: "child"})
	absent := w.load.Relate(t.Context(), supervisor, mother, caseload.Relation{Other: casework.CaseID(w.newID()), Kind: "child"})
	if hidden == nil || hidden.Error() != absent.Error() {
		t.Errorf("a secret case: %v; no case: %v", hidden, absent)
	}

	open("Bayi Marni", casework.Intake{Mother: mother})
	w.see(w.get("/kasus/"+string(open("Marni", casework.Intake{Again: mother}))+"/kerabat"), "Bagus", "Bayi Marni")
	double := open("Marnie", casework.Intake{})
	_, err := w.load.Judge(t.Context(), ani, mother, double, casework.Judgement{Verdict: casework.SameOne})
	w.ok(err)
	w.see(w.get("/kasus/"+string(double)+"/kerabat"), "Bagus")
	if w.post(at, "hapus", string(son)).has("Bagus") || w.get("/kasus/"+string(son)+"/orang").has("Marni") {
		t.Error("a removed relation is still shown")
	}
}

func TestChildrenInCourtAndAddictionAreSecretAtOnce(t *testing.T) {
	w := newStrictWorld(t, ani)
	for code, group := range map[string]casework.Secrecy{"03": casework.SecretABH, "17": casework.SecretNAPZA} {
		in := casework.Intake{PPKS: []string{code}, Urgency: casework.NotUrgent, Basis: casework.ByPublicTask}
		if c, _, _, err := w.load.Open(t.Context(), ani, in); err != nil || !reflect.DeepEqual(c.Secrecy, []casework.Secrecy{group}) {
			t.Errorf("category %s gives %v, %v", code, c.Secrecy, err)
		}
	}
}

func TestErasureFindsLinesByEarlierCaseAndByName(t *testing.T) {
	w, ctx := newStrictWorld(t, ani), t.Context()
	trips := w.newOutreach()
	trip, err := trips.Plan(ctx, ani, outreach.TripPlan{Kind: "visit", Place: "Selo", Day: "2026-11-21"})
	w.ok(err)
	at := "/penjangkauan/" + trip.ID
	w.post(at, "name", "Mbah Karto", "need", "basic", "where", "Tenda 2")
	w.post(at, "name", "karto  wiyono", "need", "basic")
	w.post(at, "name", "Lastri", "need", "basic")
	first, err := trips.OpenCase(ctx, ani, trip.ID, "SRK-001", outreach.TripIntake{Name: "Karto Wiyono"})
	w.ok(err)
	w.ok(trips.SetHelped(ctx, ani, trip.ID, "SRK-001", false))
	if w.shelf.Holds(table.TripPeople, "Mbah") || w.shelf.Holds(table.TripPeople, "Tenda 2") || !w.shelf.Holds(table.Persons, "Tenda 2") {
		t.Error("the words of the line have not moved into its case")
	}
	w.see(w.post(at+"/orang/SRK-001"), "SRK-2026-00002")
	_, err = room.KeepersOf(trips).Erase(ctx, w.shelf, []casework.CaseID{first.Case.ID}, nil)
	w.ok(err)
	for _, text := range []string{"arto", "Tenda 2", string(first.Case.ID)} {
		if w.shelf.Holds(table.TripPeople, text) {
			t.Errorf("the list still holds %q", text)
		}
	}
	w.see(w.get(at), "Lastri", "Menunggu <b>2</b>")
}
