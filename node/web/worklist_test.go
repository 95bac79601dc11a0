package web_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/table"
)

// rewrite changes a stored case in a way that would take many steps.
func (w *world) rewrite(c casework.Case, change func(*casework.Case)) {
	change(&c)
	w.put(table.Cases, string(c.ID), string(c.ID), c)
}

func TestTheListBetraysNothingToWhoeverMayNotRead(t *testing.T) {
	w := newStrictWorld(t, ani)
	late := func(c *casework.Case) { c.Need, c.Cluster, c.Opened = "kursi roda", "anak", noon.AddDate(0, -1, 0) }
	w.rewrite(w.open(casework.NotUrgent, named("Siti Aminah")), late)
	w.see(w.get("/kasus"), "kursi roda", "Anak <b>1</b>", "Lewat tenggat <b>1</b>", "Ani Pekerja")

	formNumber := regexp.MustCompile(`<input type="hidden" name="_[^>]*>`)
	others := func() (pages []string) {
		for _, who := range []casework.Actor{actor(0xa4, "Loket", casework.FrontDesk), actor(0xa5, "Budi", casework.Worker), head} {
			w.become(who)
			pages = append(pages, formNumber.ReplaceAllString(between(w.get("/kasus").body, "<main", "</main>"), ""))
		}
		return pages
	}
	before := others()
	for _, page := range before[:2] {
		if told := regexp.MustCompile("kursi roda|Aminah|Anak|Lewat").FindString(page); told != "" {
			t.Errorf("somebody who may not read the case reads %q", told)
		}
	}
	w.rewrite(w.open(casework.Within24h), func(c *casework.Case) {
		late(c)
		c.Secrecy = []casework.Secrecy{casework.SecretHIV}
	})
	if !slices.Equal(before, others()) {
		t.Error("a secret case changes the list of somebody without its grant")
	}
	w.become(ani)
	w.see(w.get("/kasus"), "Terbuka <b>2</b>", "Mendesak <b>1</b>")
}

func TestTheListBeginsWithTheEmergencyAndSkipsNobody(t *testing.T) {
	w := newStrictWorld(t, ani)
	for range 29 {
		w.open(casework.NotUrgent)
	}
	urgent := w.open(casework.Within24h)
	first := w.get("/kasus")
	second := w.next(first)
	w.see(second, "26–30 dari 30")
	numbers := regexp.MustCompile(`SRK-2026-\d+`).FindAllString(first.body+second.body, -1)
	if numbers[0] != urgent.Number || len(slices.Compact(slices.Sorted(slices.Values(numbers)))) != 30 {
		t.Errorf("the list is %v", numbers)
	}
}

func TestSeveralCasesAreGivenAtOnce(t *testing.T) {
	w := newStrictWorld(t, supervisor)
	budi := actor(0xa5, "Budi", casework.Worker)
	account := map[string]any{"id": budi.User, "name": "Budi", "roles": budi.Roles, "unit": "anak", "password": "x"}
	w.put(table.Users, casework.NodeOwner, string(budi.User), account)
	var cases []casework.Case
	form := []string{"lead", string(budi.User)}
	for range 4 {
		c := w.open(casework.NotUrgent)
		cases, form = append(cases, c), append(form, "kasus", string(c.ID)+".1")
		w.see(w.get("/kasus/tugaskan"), `value="`+string(c.ID)+`.1"`)
	}
	w.see(w.post("/kasus/tugaskan", form[:2]...), "Pilih sedikitnya satu kasus")
	w.rewrite(cases[0], func(c *casework.Case) { c.Version++ })
	w.rewrite(cases[1], func(c *casework.Case) { c.Unit = "lansia" })
	w.see(w.post("/kasus/tugaskan", form...), "2 kasus ditugaskan kepada Budi", "2 kasus tidak ditugaskan")

	w.rewrite(cases[0], func(c *casework.Case) { c.Lead = "" })
	w.see(w.get("/"), "Tugaskan Budi", `value="`+form[3]+`"`)
	w.become(budi)
	w.see(w.post("/kasus/tugaskan", form[:4]...), "Tidak diizinkan")
	w.see(w.get("/kasus"), "Kasus saya <b>2</b>")
	if a := w.get("/kasus?petugas=" + string(budi.User)); strings.Count(a.body, "SRK-2026-") != 2 {
		t.Error("the filter by worker does not find two cases")
	}
}

func TestTheScheduleHoldsTheTimesOfToday(t *testing.T) {
	w := newStrictWorld(t, ani)
	c := w.open(casework.NotUrgent, named("Rizal"))
	for _, task := range []care.Task{
		{What: "Nenek datang", Due: "2026-11-22", At: "13:00", Place: "Ruang Melati"},
		{What: "Terapi", Due: "2026-11-22", At: "08:30"},
		{What: "Besok", Due: "2026-11-23", At: "09:00"},
	} {
		_, err := w.load.Care().AddTask(t.Context(), ani, c.ID, task)
		w.ok(err)
	}
	w.see(w.get("/"), "<b>Pukul 13.00</b> Ruang Melati")
	w.see(w.get("/kasus"), "Pukul 08.30")
	agenda := between(w.get("/").body, `class="agenda"`, "</ol>")
	times := regexp.MustCompile(`\d\d\.\d\d`).FindAllString(agenda, -1)
	if !slices.Equal(times, []string{"08.30", "12.00", "13.00"}) || !strings.Contains(agenda, "Nenek datang") {
		t.Errorf("at noon the schedule is %s", agenda)
	}
}
