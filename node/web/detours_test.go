package web_test

import (
	"testing"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
)

func TestAfterADeathNoFormForTheLivingOpens(t *testing.T) {
	w := newCaseWorld(t)
	_, err := w.load.RecordDeath(t.Context(), ani, w.c.ID, caseload.DeathReport{Day: "2026-11-22"})
	w.ok(err)
	for _, page := range []string{"rujuk", "rujuk/mitra", "selesai", "rencana/tujuan", "hunian/pindah"} {
		if led := w.ask(w.at + "/" + page).Request.URL.Path; led != w.at+"/kematian" {
			t.Errorf("%s leads to %s", page, led)
		}
		for _, tab := range []string{"", "/rencana", "/layanan"} {
			if w.ask(w.at + tab).has(`href="` + w.at + "/" + page + `"`) {
				t.Errorf("%s offers %s", tab, page)
			}
		}
	}
}

func TestNoKindOfNoteRepeatsAForm(t *testing.T) {
	w := newCaseWorld(t)
	for _, kind := range []string{"incident", "conference", "rapid assessment"} {
		for _, page := range []string{"", "/catatan"} {
			if w.ask(w.at + page).has(`value="` + kind + `"`) {
				t.Errorf("%s offers a note of the kind %s", page, kind)
			}
		}
	}
	w.send(w.at+"/catatan", w.at, "kind", "conference", "text", "Dari formulir yang masih terbuka")
}

func TestADueTaskIsDoneOnItsCase(t *testing.T) {
	w := newCaseWorld(t)
	c := w.open(casework.NotUrgent, named("Paimin"))
	at := "/kasus/" + string(c.ID)
	w.addTask(c, care.Task{What: "Telepon Dinsos", Due: "2026-11-22"})
	task := between(w.ask(at).body, `action="`+at+"/tugas/", `"`)
	if w.send(at+"/tugas/"+task, at, "kembali", at).has(task) {
		t.Error("the task is still to be done")
	}
}

// The menu has six entries. What else is daily work opens from the first page.
func TestDailyWorkOpensFromTheDay(t *testing.T) {
	for role, pages := range map[casework.Role][]string{
		casework.Head:       {"/hunian", "/surat", "/usulan", "/izin", "/piket"},
		casework.Supervisor: {"/loket", "/surat", "/usulan", "/piket", "/?bagian=nanti"},
		casework.Worker:     {"/loket", "/surat", "/usulan", "/piket", "/laporan/saya", "/?bagian=nanti"},
		casework.FrontDesk:  {"/loket", "/hunian", "/surat", "/piket"},
	} {
		w := newStrictWorld(t, actor(0xa8, "Dian", role))
		day := answer{body: between(w.get("/").body, "<main", "</main>")}
		for _, page := range pages {
			if !day.has(`href="` + page + `"`) {
				t.Errorf("the day of the %s has no way to %s", role, page)
			}
		}
	}
}
