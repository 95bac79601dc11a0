package pages_test

import (
	"strings"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/tests/webtest"
)

func TestAfterADeathNoFormForTheLivingOpens(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	_, err := w.Cases.RecordDeath(t.Context(), webtest.Ani, w.C.ID, caseload.DeathReport{Day: "2026-11-22"})
	w.OK(err)
	for _, page := range []string{"rujuk", "rujuk/mitra", "selesai", "rencana/tujuan", "hunian/pindah"} {
		if led := w.Ask(w.At + "/" + page).Request.URL.Path; led != w.At+"/kematian" {
			t.Errorf("%s leads to %s", page, led)
		}
		for _, tab := range []string{"", "/rencana", "/layanan"} {
			if w.Ask(w.At + tab).Has(`href="` + w.At + "/" + page + `"`) {
				t.Errorf("%s offers %s", tab, page)
			}
		}
	}
}

func TestNoKindOfNoteRepeatsAForm(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	for _, kind := range []string{"incident", "conference", "rapid assessment"} {
		for _, page := range []string{"", "/catatan"} {
			if w.Ask(w.At + page).Has(`value="` + kind + `"`) {
				t.Errorf("%s offers a note of the kind %s", page, kind)
			}
		}
	}
	w.Send(w.At+"/catatan", w.At, "kind", "conference", "text", "Dari formulir yang masih terbuka")
}

func TestADueTaskIsDoneOnItsCase(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	c := w.OpenCase(domain.NotUrgent, webtest.Named("Paimin"))
	at := "/kasus/" + string(c.ID)
	w.AddTask(c, care.Task{What: "Telepon Dinsos", Due: "2026-11-22"})
	task := at + "/tugas/" + webtest.Between(w.Ask(at).HTML, `href="`+at+"/tugas/", `"`)
	page, _, _ := strings.Cut(task, "?")
	if w.Send(page+"/selesai", at, webtest.WithHiddenFields(w.Ask(task))...).Has(page) {
		t.Error("the task is still to be done")
	}
}

// The menu has six entries. What else is daily work opens from the first page or the list of cases.
func TestDailyWorkOpensFromTheDay(t *testing.T) {
	for role, pages := range map[domain.Role][]string{
		domain.Head:       {"/hunian", "/surat", "/usulan", "/izin", "/piket"},
		domain.Supervisor: {"/loket", "/surat", "/usulan", "/piket", "/?bagian=nanti"},
		domain.Worker:     {"/loket", "/surat", "/usulan", "/piket", "/laporan/saya", "/?bagian=nanti"},
		domain.FrontDesk:  {"/loket", "/hunian", "/surat", "/piket"},
	} {
		w := webtest.NewStrict(t, webtest.Actor(0xa8, "Dian", role))
		day := w.Get("/")
		if n := strings.Count(webtest.Between(day.HTML, `<ul class="links">`, "</ul>"), "<li>"); n == 0 || n > 5 {
			t.Errorf("the %s has %d links to other work", role, n)
		}
		day.HTML += w.Get("/kasus").HTML
		for _, page := range pages {
			if !day.Has(`href="` + page + `"`) {
				t.Errorf("the day of the %s has no way to %s", role, page)
			}
		}
	}
}
