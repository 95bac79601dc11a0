package pages_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/tests/webtest"
)

func TestTheListOfCasesHidesTheTasksOfSecretOnes(t *testing.T) {
	for name, hide := range map[string]func(*domain.Case){
		"secret":    func(c *domain.Case) { c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretHIV} },
		"unclassed": func(c *domain.Case) { c.PPKS = []string{"16"} },
	} {
		w := webtest.NewStrict(t, webtest.Ani)
		c := w.OpenCase(domain.NotUrgent, webtest.Named("Yuni"))
		w.AddTask(c, care.Task{What: "Ambil ARV", Due: "2026-11-22", At: "13:00", Place: "Klinik VCT"})
		w.See(w.Get("/kasus"), "Ambil ARV")
		w.Rewrite(c, hide)
		a := w.Get("/kasus")
		if w.See(a, c.Number); a.Has("Ambil ARV") || a.Has("Klinik VCT") {
			t.Errorf("the list tells the task of a case that is %s", name)
		}
	}
}

func TestChipsCountOnlyWhatTheirListsShow(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	for _, groups := range [][]domain.ConfidentialityGroup{nil, {domain.SecretHIV}} {
		c := w.OpenCase(domain.NotUrgent)
		w.AddTask(c, care.Task{What: "Telepon", Due: "2026-11-23"})
		w.Post("/surat", "kasus", string(c.ID), "kind", "referral")
		w.Rewrite(c, func(c *domain.Case) { c.Confidentiality = groups })
	}
	for count, who := range map[string]domain.Actor{"<b>2</b>": webtest.Ani, "<b>1</b>": webtest.Supervisor} {
		w.Become(who)
		w.See(w.Get("/tugas?milik="+care.TasksAll+"&jenis="+care.DueTask), "balai "+count)
		w.See(w.Get("/surat"), count)
	}
}

func TestPhrasesOfTheProgramAreShownInEnglish(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	c := w.OpenCase(domain.NotUrgent)
	w.AddTask(c, care.Task{What: "Pesan dari Ratna: Loket tutup", Due: "2026-11-22"})
	w.English()
	for _, path := range []string{"/", "/tugas", "/kasus", "/kasus/" + string(c.ID), "/kasus/" + string(c.ID) + "/tugas"} {
		a := w.Get(path)
		if w.See(a, "Unknown", "Message from Ratna"); a.Has("Tidak dikenal") || a.Has("Pesan dari") {
			t.Errorf("%s is partly Indonesian: %s", path, webtest.Between(a.HTML, "<main", "</main>"))
		}
	}
}
