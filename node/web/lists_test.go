package web_test

import (
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/care"
)

func (w *world) addTask(c casework.Case, task care.Task) {
	w.t.Helper()
	_, err := w.load.Care().AddTask(w.t.Context(), ani, c.ID, task)
	w.ok(err)
}

func TestTheListOfCasesHidesTheTasksOfSecretOnes(t *testing.T) {
	for name, hide := range map[string]func(*casework.Case){
		"secret":    func(c *casework.Case) { c.Secrecy = []casework.Secrecy{casework.SecretHIV} },
		"unclassed": func(c *casework.Case) { c.PPKS = []string{"16"} },
	} {
		w := newStrictWorld(t, ani)
		c := w.open(casework.NotUrgent, named("Yuni"))
		w.addTask(c, care.Task{What: "Ambil ARV", Due: "2026-11-22", At: "13:00", Place: "Klinik VCT"})
		w.see(w.get("/kasus"), "Ambil ARV")
		w.rewrite(c, hide)
		a := w.get("/kasus")
		if w.see(a, c.Number); a.has("Ambil ARV") || a.has("Klinik VCT") {
			t.Errorf("the list tells the task of a case that is %s", name)
		}
	}
}

func TestChipsCountOnlyWhatTheirListsShow(t *testing.T) {
	w := newStrictWorld(t, ani)
	for _, groups := range [][]casework.Secrecy{nil, {casework.SecretHIV}} {
		c := w.open(casework.NotUrgent)
		w.addTask(c, care.Task{What: "Telepon", Due: "2026-11-23"})
		w.post("/surat", "kasus", string(c.ID), "kind", "referral")
		w.rewrite(c, func(c *casework.Case) { c.Secrecy = groups })
	}
	for count, who := range map[string]casework.Actor{"<b>2</b>": ani, "<b>1</b>": supervisor} {
		w.become(who)
		w.see(w.get("/tugas?milik="+care.TasksAll+"&jenis="+care.DueTask), "balai "+count)
		w.see(w.get("/surat"), count)
	}
}

func TestPhrasesOfTheProgramAreShownInEnglish(t *testing.T) {
	w := newStrictWorld(t, ani)
	c := w.open(casework.NotUrgent)
	w.addTask(c, care.Task{What: "Pesan dari Ratna: Loket tutup", Due: "2026-11-22"})
	w.english()
	for _, path := range []string{"/", "/tugas", "/kasus", "/kasus/" + string(c.ID), "/kasus/" + string(c.ID) + "/tugas"} {
		a := w.get(path)
		if w.see(a, "Unknown", "Message from Ratna"); a.has("Tidak dikenal") || a.has("Pesan dari") {
			t.Errorf("%s is partly Indonesian: %s", path, between(a.body, "<main", "</main>"))
		}
	}
}
