package pages_test

import (
	"reflect"
	"testing"

	"serasi/node/care/outreach"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
	"serasi/node/tests/webtest"
)

func TestAHouseholdShowsItsMembers(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	at := "/kasus/" + string(w.OpenCase(domain.NotUrgent, webtest.Named("Keluarga Darmo")).ID)
	add := func(pairs ...string) {
		w.Post(at+"/anggota/baru", append(pairs, "since.d", "1", "since.m", "11", "since.y", "2026")...)
	}
	add("name", "Darmo", "role", "head")
	add("name", "Wati", "role", "child", "born", "2019")
	add("name", "Pindah", "role", "child", "until.d", "22", "until.m", "11", "until.y", "2026")
	w.See(w.Get(at+"/orang"), "Keluarga, 2 jiwa", "Wati", "2019")
	w.See(w.Get(at+"/anggota?lihat=former"), "Pindah", "Sekarang <b>2</b>", "Sebelumnya <b>1</b>", "bentuk=csv")
	add("name", "Rumah sebelah", "role", "resident", "persons", "7")
	w.See(w.Get(at), "Komunitas, 9 jiwa")
}

func TestARelationShowsOnlyToWhoeverReadsBothCases(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	open := func(name string, in domain.Intake) domain.CaseID {
		in.Claims, in.Urgency, in.Basis = []domain.IdentityDetail{webtest.Named(name)}, domain.NotUrgent, domain.ByPublicTask
		c, _, _, err := w.Cases.Open(t.Context(), webtest.Ani, in)
		w.OK(err)
		return c.ID
	}
	mother, son := open("Marni", domain.Intake{}), open("Bagus", domain.Intake{PPKS: []string{"17"}})
	withoutGrant := func() []any {
		overview, err := w.Cases.Get(t.Context(), webtest.Supervisor, mother)
		w.OK(err)
		situation, err := w.Cases.Situation(t.Context(), webtest.Supervisor, mother, domain.Indonesian)
		w.OK(err)
		return []any{overview, situation}
	}
	before, at := withoutGrant(), "/kasus/"+string(mother)+"/kerabat"
	w.See(w.Post(at, "q", "bagus"), string(son))
	w.See(w.Post(at, "other", string(son), "kind", "child"), "Bagus", "anaknya")
	w.See(w.Get("/kasus/"+string(son)+"/orang"), "Marni", "orang tuanya")
	if after := withoutGrant(); !reflect.DeepEqual(before, after) {
		t.Errorf("a hidden relation changed\n%+v\nto\n%+v", before, after)
	}
	hidden := w.Cases.Relate(t.Context(), webtest.Supervisor, mother, caseload.Relation{Other: son, Kind: "child"})
	absent := w.Cases.Relate(t.Context(), webtest.Supervisor, mother, caseload.Relation{Other: domain.CaseID(w.NewID()), Kind: "child"})
	if hidden == nil || hidden.Error() != absent.Error() {
		t.Errorf("a secret case: %v; no case: %v", hidden, absent)
	}

	open("Bayi Marni", domain.Intake{Mother: mother})
	w.See(w.Get("/kasus/"+string(open("Marni", domain.Intake{Again: mother}))+"/kerabat"), "Bagus", "Bayi Marni")
	double := open("Marnie", domain.Intake{})
	_, err := w.Cases.Judge(t.Context(), webtest.Ani, mother, double, domain.Judgement{Verdict: domain.SameOne})
	w.OK(err)
	w.See(w.Get("/kasus/"+string(double)+"/kerabat"), "Bagus")
	if w.Post(at, "hapus", string(son)).Has("Bagus") || w.Get("/kasus/"+string(son)+"/orang").Has("Marni") {
		t.Error("a removed relation is still shown")
	}
}

func TestChildrenInCourtAndAddictionAreSecretAtOnce(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	for code, group := range map[string]domain.ConfidentialityGroup{"03": domain.SecretABH, "17": domain.SecretNAPZA} {
		in := domain.Intake{PPKS: []string{code}, Urgency: domain.NotUrgent, Basis: domain.ByPublicTask}
		if c, _, _, err := w.Cases.Open(t.Context(), webtest.Ani, in); err != nil ||
			!reflect.DeepEqual(c.Confidentiality, []domain.ConfidentialityGroup{group}) {
			t.Errorf("category %s gives %v, %v", code, c.Confidentiality, err)
		}
	}
}

func TestErasureFindsLinesByEarlierCaseAndByName(t *testing.T) {
	w, ctx := webtest.NewStrict(t, webtest.Ani), t.Context()
	trips := w.NewOutreach()
	trip, err := trips.Plan(ctx, webtest.Ani, outreach.TripPlan{Kind: "visit", Place: "Selo", Day: "2026-11-21"})
	w.OK(err)
	at := "/penjangkauan/" + trip.ID
	w.Post(at, "name", "Mbah Karto", "need", "basic", "where", "Tenda 2")
	w.Post(at, "name", "karto  wiyono", "need", "basic")
	w.Post(at, "name", "Lastri", "need", "basic")
	first, err := trips.OpenCase(ctx, webtest.Ani, trip.ID, "SRK-001", outreach.TripIntake{Name: "Karto Wiyono"})
	w.OK(err)
	w.OK(trips.SetHelped(ctx, webtest.Ani, trip.ID, "SRK-001", false))
	if w.Store.Holds(table.TripPeople, "Mbah") || w.Store.Holds(table.TripPeople, "Tenda 2") || !w.Store.Holds(table.Persons, "Tenda 2") {
		t.Error("the words of the line have not moved into its case")
	}
	w.See(w.Post(at+"/orang/SRK-001"), "SRK-2026-00002")
	_, err = feature.TableHooksOf(trips).Erase(ctx, w.Store, []domain.CaseID{first.Case.ID}, nil)
	w.OK(err)
	for _, text := range []string{"arto", "Tenda 2", string(first.Case.ID)} {
		if w.Store.Holds(table.TripPeople, text) {
			t.Errorf("the list still holds %q", text)
		}
	}
	w.See(w.Get(at), "Lastri", "Menunggu <b>2</b>")
}
