package pages_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/tests/webtest"
)

func TestTheListBetraysNothingToWhoeverMayNotRead(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	late := func(c *domain.Case) {
		c.Need, c.Cluster, c.Opened = "kursi roda", "anak", webtest.Noon.AddDate(0, -1, 0)
	}
	siti := w.OpenCase(domain.NotUrgent, webtest.Named("Siti Aminah"))
	w.AddTask(siti, care.Task{What: "Antar kursi roda", Due: "2026-10-01"})
	w.Rewrite(siti, late)
	w.See(w.Get("/kasus"), "kursi roda", "Anak <b>1</b>", "Lewat tenggat <b>1</b>", "Ani Pekerja")

	formNumber := regexp.MustCompile(`<input type="hidden" name="_[^>]*>`)
	others := func() (pages []string) {
		for _, who := range []domain.Actor{webtest.Actor(0xa4, "Loket", domain.FrontDesk), webtest.Actor(0xa5, "Budi", domain.Worker), webtest.Head} {
			w.Become(who)
			pages = append(pages, formNumber.ReplaceAllString(webtest.Between(w.Get("/kasus").HTML, "<main", "</main>"), ""))
		}
		return pages
	}
	before := others()
	for _, page := range before[:2] {
		if told := regexp.MustCompile("kursi roda|Aminah|Anak|Lewat").FindString(page); told != "" {
			t.Errorf("somebody who may not read the case reads %q", told)
		}
	}
	w.Rewrite(w.OpenCase(domain.Within24h), func(c *domain.Case) {
		late(c)
		c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretHIV}
	})
	if !slices.Equal(before, others()) {
		t.Error("a secret case changes the list of somebody without its grant")
	}
	w.Become(webtest.Ani)
	w.See(w.Get("/kasus"), "Terbuka <b>2</b>", "Mendesak <b>1</b>")
}

func TestTheListBeginsWithTheEmergencyAndSkipsNobody(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	for range 29 {
		w.OpenCase(domain.NotUrgent)
	}
	urgent := w.OpenCase(domain.Within24h)
	first := w.Get("/kasus")
	second := w.Next(first)
	w.See(second, "26–30 dari 30")
	numbers := regexp.MustCompile(`SRK-2026-\d+`).FindAllString(first.HTML+second.HTML, -1)
	if numbers[0] != urgent.Number || len(slices.Compact(slices.Sorted(slices.Values(numbers)))) != 30 {
		t.Errorf("the list is %v", numbers)
	}
}

func TestSeveralCasesAreGivenAtOnce(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Supervisor)
	budi := webtest.Actor(0xa5, "Budi", domain.Worker)
	account := map[string]any{"id": budi.User, "name": "Budi", "roles": budi.Roles, "unit": "anak", "password": "x"}
	w.Put(table.Users, domain.NodeOwner, string(budi.User), account)
	var cases []domain.Case
	form := []string{"lead", string(budi.User)}
	for range 4 {
		c := w.OpenCase(domain.NotUrgent)
		cases, form = append(cases, c), append(form, "kasus", string(c.ID)+".1")
		w.See(w.Get("/kasus?aksi=assign"), `value="`+string(c.ID)+`"`)
	}
	w.See(w.Post("/kasus/tugaskan", form[:2]...), "Pilih sedikitnya satu kasus")
	w.Rewrite(cases[0], func(c *domain.Case) { c.Version++ })
	w.Rewrite(cases[1], func(c *domain.Case) { c.Unit = "lansia" })
	w.See(w.Post("/kasus/tugaskan", form...), "2 kasus ditugaskan kepada Budi", "2 kasus tidak ditugaskan")

	w.Rewrite(cases[0], func(c *domain.Case) { c.Lead = "" })
	w.See(w.Get("/"), "Tugaskan Budi", `value="`+form[3]+`"`)
	w.Become(budi)
	w.See(w.Post("/kasus/tugaskan", form[:4]...), "Tidak diizinkan")
	w.See(w.Get("/kasus"), "Kasus saya <b>2</b>")
	if a := w.Get("/kasus?petugas=" + string(budi.User)); strings.Count(a.HTML, "SRK-2026-") != 2 {
		t.Error("the filter by worker does not find two cases")
	}
}

func TestTheScheduleHoldsTheTimesOfToday(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	c := w.OpenCase(domain.NotUrgent, webtest.Named("Rizal"))
	for _, task := range []care.Task{
		{What: "Nenek datang", Due: "2026-11-22", At: "13:00", Place: "Ruang Melati"},
		{What: "Terapi", Due: "2026-11-22", At: "08:30"},
		{What: "Besok", Due: "2026-11-23", At: "09:00"},
	} {
		_, err := w.Cases.Care().AddTask(t.Context(), webtest.Ani, c.ID, task)
		w.OK(err)
	}
	w.See(w.Get("/"), "Pukul 13.00 · Ruang Melati")
	w.See(w.Get("/kasus"), "Pukul 08.30")
	agenda := webtest.Between(w.Get("/").HTML, "Jadwal", "<details")
	times := regexp.MustCompile(`\d\d\.\d\d`).FindAllString(agenda, -1)
	if !slices.Equal(times, []string{"08.30", "13.00"}) || !strings.Contains(agenda, "Nenek datang") {
		t.Errorf("at noon the schedule is %s", agenda)
	}
}
