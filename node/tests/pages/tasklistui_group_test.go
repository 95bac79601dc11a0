package pages_test

import (
	"html"
	"regexp"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/tests/webtest"
)

func TestSavingAFoldedTaskLeadsToTheNext(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	names := []string{"Darmi", "Parjo", "Karsinem", "Tukiman"}
	for i, name := range names {
		c := w.OpenCase(domain.NotUrgent, webtest.Named(name))
		w.AddTask(c, care.Task{What: "Telepon keluarga", Due: domain.Day("2026-11-10").Plus(i)})
	}
	w.See(w.Get("/"), "Tugas (4)", "Darmi, Parjo, Karsinem, dan 1 lainnya", "4 lewat tenggat")
	buttons := regexp.MustCompile(`href="([^"]*tugas=[^"]*)"`).FindAllStringSubmatch(w.Get("/?kelompok=due").HTML, -1)
	save := func(form webtest.Answer) webtest.Answer {
		return w.Post(form.Request.URL.Path+"/selesai", "_tugas", form.Request.URL.Query().Get("tugas"))
	}
	a := w.Get(html.UnescapeString(buttons[1][1])) // Darmi is skipped
	for _, name := range names[2:] {
		a = save(a)
		w.See(a, name, "Ditandai selesai. Ini tugas berikutnya")
	}
	w.See(save(a), "Tugas (1)", "Darmi")
	a = w.Get("/?kelompok=due&berikut=done-by-a-colleague")
	w.See(a, "Darmi", "Tersisa 1.")
	if end := save(a).Request.URL.RequestURI(); end != "/" {
		t.Errorf("the last task leads to %s", end)
	}
}

func TestAQuietDayShowsWhatComesLater(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	c := w.OpenCase(domain.NotUrgent, webtest.Named("Darmi"))
	w.Rewrite(c, func(c *domain.Case) { c.Stage = domain.Implementation }) // a stage without a deadline
	w.AddTask(c, care.Task{What: "Kunjungi sekolah", Due: "2026-11-26"})
	w.See(w.Get("/"), "Nanti", "Kunjungi sekolah")
}
