package pages_test

import (
	"maps"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/office/caselist"
	"serasi/node/tests/webtest"
)

func (w villagers) count(filter string) caselist.CaseCount {
	w.T.Helper()
	count, err := w.Lists.Count(w.T.Context(), webtest.Head, w.query(filter), domain.Indonesian)
	w.OK(err)
	return count
}

// withApplicant adds a fifth person, who has a NIK and got a wheelchair before any agreement.
func (w villagers) withApplicant() villagers {
	w.cases = append(w.cases, w.OpenCase(domain.NotUrgent, webtest.Named("Yanti"), webtest.Stated(domain.DetailNIK, "3372045704800001"),
		webtest.Stated(domain.DetailRegion, "33.01")))
	w.give(4, "2026-11-22", "kursi roda", 1_850_000)
	return w
}

func TestTheCountAgreesWithTheReport(t *testing.T) {
	w := newVillagers(t).withApplicant()
	c, id := w.cases[2], w.NewID()
	device := care.Provision{Kind: care.ProvisionAid, Item: "Kruk", State: care.HandedOver, Since: "2026-11-22"}
	w.Put(table.Provisions, string(c.ID), id, care.Record[care.Provision]{ID: care.ID(id), Case: c.ID, Balai: "SRK", Data: device})
	_, err := w.Cases.Close(t.Context(), webtest.Ani, w.cases[3].ID, w.cases[3].Version, "mengundurkan diri", "")
	w.OK(err)
	r, err := w.Reports.Get(t.Context(), webtest.Head, "2026-11", false)
	w.OK(err)
	for code, filter := range map[string]string{
		"served":        "service-day=2026-11",
		"in":            "admitted=2026-11",
		"out":           "left=2026-11",
		"out.resigned":  "left=2026-11&reason=resigned",
		"nik.none":      "admitted=2026-11&has-nik=tidak",
		"k6":            "service-day=2026-11&service=K6&measure=services",
		"base.family":   "service-day=2026-11&service=*",
		"devices.given": "device-day=2026-11&measure=devices",
	} {
		if got, want := w.count(filter).Total.Value, r.Figure(code).Value; got != want || want == 0 {
			t.Errorf("%s counts %v, and the report's %s is %v", filter, got, code, want)
		}
	}
}

func TestClientsAreCountedByTheClusterOfTheirCategory(t *testing.T) {
	w := newVillagers(t)
	for i, category := range []string{"08", "08", "02", "09"} {
		w.Rewrite(w.cases[i], func(c *domain.Case) { c.Cluster, c.PPKS = "", []string{category} })
	}
	got := map[string]float64{}
	for _, row := range w.count("by=cluster").Rows {
		got[row.Group.Value] = row.Total.Value
	}
	if want := map[string]float64{"lansia": 2, "anak": 1, "disabilitas": 1}; !maps.Equal(got, want) {
		t.Errorf("the clusters have %v, want %v", got, want)
	}
}

func TestTheQuestionsOfAPilotHaveRightAnswers(t *testing.T) {
	w := newVillagers(t).withApplicant()
	w.give(1, "2026-11-22", "kursi roda", 1_700_000)
	stay := care.Stay{House: care.ID(w.NewID()), From: "2026-11-22"}
	w.Put(table.Stays, string(w.cases[0].ID), w.NewID(), care.Record[care.Stay]{Data: stay})
	w.Rewrite(w.cases[1], func(c *domain.Case) { c.FormerNumber, c.Cluster, c.PPKS = "018/PM/2025", "", []string{"08"} })
	if got := namesOn(w.Get("/kasus?sort=name&cluster=lansia&former-number=018%2FPM%2F2025")); got != "Jumadi" {
		t.Errorf("the former number and the cluster of its category find %q", got)
	}
	for filter, want := range map[string]string{
		"house=*&admitted=..2026":           "Darmi",
		"house=*&admitted=..2025":           "",
		"device=kursi+roda&devices=2..":     "Jumadi",
		"item=kursi+roda&services=2..":      "Jumadi",
		"served=this-month&services=-":      "Lasmi Asih",
		"served=this-month&rupiah=*":        "Darmi Jumadi",
		"service-day=this-month&services=-": "Lasmi Asih",
		"service-day=this-month&service=-":  "Lasmi Asih",
		"has-nik=tidak":                     "Lasmi Asih Darmi Jumadi",
		"has-nik=ya":                        "",
	} {
		if got := namesOn(w.Get("/kasus?sort=name&" + filter)); got != want {
			t.Errorf("%s finds %q, want %q", filter, got, want)
		}
	}
	for filter, want := range map[string]map[string]float64{
		"device=kursi+roda&by=device-day&measure=devices":    {"2026-09": 1, "2026-11": 3},
		"by=worker&measure=services":                         {string(webtest.Ani.User): 6},
		"service-day=this-quarter&by=regency&measure=rupiah": {"33.01": 1_850_000, caselist.Unknown: 3_450_000},
	} {
		got := map[string]float64{}
		for _, row := range w.count(filter).Rows {
			got[row.Group.Value] = row.Total.Value
		}
		if !maps.Equal(got, want) {
			t.Errorf("%s counts %v, want %v", filter, got, want)
		}
	}
	beneficiaries := w.Get("/kasus/rekap?served=this-quarter&measure=rupiah&baris=service-day")
	w.See(beneficiaries, "3.450.000", "Menjadi PM pada: triwulan ini", "November 2026", "ikut dihitung")
	w.See(w.follow(beneficiaries, "Hitung semua bantuan pada periode ini"), "5.300.000", "Dilayani pada: triwulan ini")
	w.See(w.Get("/kasus/rekap"), "Kasus yang sudah selesai tidak dihitung")
}

func TestMistakesDraftsAndDeathsDoNotPassForFacts(t *testing.T) {
	w := newVillagers(t)
	_, err := w.Cases.TakeBackRegistration(t.Context(), webtest.Supervisor, w.cases[3].ID, w.cases[3].Version, "ganda")
	w.OK(err)
	w.Rewrite(w.cases[1], func(c *domain.Case) { c.Died = "2011-07-08" })
	for filter, want := range map[string]string{
		"opened=2026":      "Asih Darmi Jumadi",
		"status=closed":    "",
		"status=mistaken":  "Lasmi",
		"age=59":           "Jumadi",
		"age-group=lansia": "Darmi",
	} {
		if got := namesOn(w.Get("/kasus?semua=1&sort=name&" + filter)); got != want {
			t.Errorf("%s finds %q, want %q", filter, got, want)
		}
	}
	w.See(w.Get("/kasus/"+string(w.cases[1].ID)), "59 tahun")

	w.answerAll(func(s forms.Section) bool { return s.Key == "keberfungsian" })
	w.See(w.Get("/kasus/rekap?baris=answer.F3.keberfungsian.peran"), "Pada 1 kasus, jawabannya berasal dari formulir yang belum")
	if drafts := w.count("by=sex").Scope.Drafts; drafts != 0 {
		t.Errorf("a count that reads no form has %d drafts", drafts)
	}
}
